import { children, type Node, type Program } from "../../run/static/syntax.ts";

/** Text to put into the source, at an offset. */
export type Insertion = readonly [at: number, text: string];
export type Of<Type extends Node["type"]> = Node & { readonly type: Type };

/** Methods that put something into a collection. */
export const ADDS: readonly string[] = ["set", "add", "push"];

export function nodesIn<Type extends Node["type"]>(root: Node, type: Type): Of<Type>[] {
  const below = children(root).flatMap((child) => nodesIn(child, type));
  return root.type === type ? [root as Of<Type>, ...below] : below;
}

export function exported<Type extends Node["type"]>(program: Program, type: Type): Of<Type>[] {
  return program.body.flatMap((statement) => {
    const declaration = statement.type === "ExportNamedDeclaration" ? statement.declaration : null;
    return declaration?.type === type ? (declaration as Of<Type>) : [];
  });
}

/** The public methods and getters of a class. */
export function methodsOf({ body }: Of<"ClassDeclaration">): Of<"MethodDefinition">[] {
  return body.body.flatMap((member) => {
    if (member.type !== "MethodDefinition" || member.static || member.value.generator) return [];
    const isPublic = nameOf(member.key) !== "" && (member.accessibility ?? "public") === "public";
    return isPublic && ["method", "get"].includes(member.kind)
      ? (member as Of<"MethodDefinition">)
      : [];
  });
}

/** The object of a call of one of these methods. */
export function receiverOf(node: Node, methods: readonly string[]): Node | undefined {
  if (node.type !== "CallExpression" || node.callee.type !== "MemberExpression") return undefined;
  const { object, property } = node.callee;
  // Wrapping a part of an optional chain would end its short cut.
  const isOptional = nodesIn(object, "MemberExpression").some(({ optional }) => optional);
  return methods.includes(nameOf(property)) && object.type !== "Super" && !isOptional
    ? object
    : undefined;
}

export function nameOf(node: Node | null | undefined): string {
  return node?.type === "Identifier" ? node.name : "";
}

/** Code at the start of a function. */
export function first({ body }: { readonly body: Node | null }, code: string): Insertion[] {
  return body === null ? [] : [[body.start + 1, code]];
}

export function around({ start, end }: Node, before: string, after: string): Insertion[] {
  return [
    [start, before],
    [end, after],
  ];
}

export function insert(source: string, insertions: readonly Insertion[]): string {
  return insertions
    .toSorted(([a], [b]) => a - b)
    .reduceRight((text, [at, added]) => text.slice(0, at) + added + text.slice(at), source);
}
