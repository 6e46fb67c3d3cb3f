import type { ESTree } from "rolldown/utils";

type Node = ESTree.Node;

/**
 * Positions where an identifier is a property name rather than a reference, and is kept as written.
 */
const LABELS: Readonly<Record<string, string>> = {
  MemberExpression: "property",
  Property: "key",
  MethodDefinition: "key",
  PropertyDefinition: "key",
  AccessorProperty: "key",
};
/** AST fields that describe a node's position or spelling rather than its behavior. */
const SPELLING = new Set(["start", "end", "range", "loc", "raw", "shorthand", "parent"]);

/**
 * Serializes a statement so that equivalent versions produce the same text. Locals are numbered in
 * order of appearance. Imports get their original names, from `imported`.
 */
export function statementText(
  statement: Node,
  imported: ReadonlyMap<string, string> = new Map(),
): string {
  const locals = localNames(statement);
  const numbers = new Map<string, number>();
  const writeName = (name: string): string | number => {
    if (!locals.has(name)) return imported.get(name) ?? name;
    const number = numbers.get(name) ?? numbers.size;
    numbers.set(name, number);
    return number;
  };
  const write = (value: unknown): string => {
    if (Array.isArray(value)) return `[${value.map(write).join()}]`;
    if (!isNode(value)) return typeof value === "bigint" ? `${value}n` : JSON.stringify(value);
    const label = "computed" in value && value.computed ? undefined : LABELS[value.type];
    let text = "";
    for (const [key, part] of Object.entries(value) as [string, unknown][]) {
      if (SPELLING.has(key)) continue;
      const isName = key === "name" && value.type === "Identifier";
      const isLabel = key === label && isNode(part) && part.type === "Identifier";
      text += `${key}:${isName ? writeName(value.name) : isLabel ? part.name : write(part)};`;
    }
    return `{${text}}`;
  };
  return write(statement);
}

/** The names that a top-level statement declares for its module. */
function declaredNames(statement: Node): string[] {
  switch (statement.type) {
    case "VariableDeclaration":
      return statement.declarations.flatMap(({ id }) => namesIn(id));
    case "FunctionDeclaration":
    case "ClassDeclaration":
      return statement.id === null ? [] : [statement.id.name];
    default:
      return [];
  }
}

/** All names declared inside a statement. */
function localNames(statement: Node): Set<string> {
  const locals = new Set<string>();
  const add = (pattern: Node | null): void => {
    if (pattern !== null) for (const name of namesIn(pattern)) locals.add(name);
  };
  visit(statement, (node) => {
    if ("params" in node && Array.isArray(node.params)) node.params.forEach(add);
    if (node.type === "CatchClause") add(node.param);
    if (node === statement) return;
    for (const name of declaredNames(node)) locals.add(name);
    if (node.type === "FunctionExpression" || node.type === "ClassExpression") add(node.id);
  });
  for (const name of declaredNames(statement)) locals.delete(name);
  return locals;
}

/** The names that a pattern declares. */
function namesIn(pattern: Node): string[] {
  switch (pattern.type) {
    case "Identifier":
      return [pattern.name];
    case "ObjectPattern":
      return pattern.properties.flatMap(namesIn);
    case "ArrayPattern":
      return pattern.elements.flatMap((element) => (element === null ? [] : namesIn(element)));
    case "Property":
      return namesIn(pattern.value);
    case "RestElement":
      return namesIn(pattern.argument);
    case "AssignmentPattern":
      return namesIn(pattern.left);
    default:
      return [];
  }
}

function visit(node: Node, visitor: (node: Node) => void): void {
  visitor(node);
  for (const part of Object.values(node) as unknown[]) {
    for (const child of Array.isArray(part) ? (part as unknown[]) : [part]) {
      if (isNode(child)) visit(child, visitor);
    }
  }
}

function isNode(value: unknown): value is Node {
  return typeof value === "object" && value !== null && "type" in value;
}
