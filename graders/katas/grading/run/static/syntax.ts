import type { ESTree } from "rolldown/utils";

/** Questions about a node that do not need scope analysis. */

export type Node = ESTree.Node;
export type Program = ESTree.Program;

/** The keys under which types appear in the tree. They are erased, so their content never runs. */
const ERASED_KEYS = new Set([
  "typeAnnotation",
  "typeParameters",
  "typeArguments",
  "superTypeArguments",
  "returnType",
  "implements",
]);
const ERASED_TYPES = new Set([
  "TSDeclareFunction",
  "TSEmptyBodyFunctionExpression",
  "TSIndexSignature",
  "TSInterfaceDeclaration",
  "TSNamespaceExportDeclaration",
  "TSTypeAliasDeclaration",
]);
const DECLARABLE = new Set([
  "ClassDeclaration",
  "TSEnumDeclaration",
  "TSModuleDeclaration",
  "VariableDeclaration",
]);

/** Whether a node is erased at run time: types and `declare` declarations. */
export function isErased(node: Node): boolean {
  if (ERASED_TYPES.has(node.type)) return true;
  if (DECLARABLE.has(node.type)) return "declare" in node && node.declare === true;
  if (node.type === "ImportDeclaration" || node.type === "TSImportEqualsDeclaration") {
    return node.importKind === "type";
  }
  const isExport = node.type === "ExportNamedDeclaration" || node.type === "ExportAllDeclaration";
  return isExport && node.exportKind === "type" && !("declaration" in node && node.declaration);
}

/** A node's direct children, without types. */
export function children(node: Node): Node[] {
  const found: Node[] = [];
  const parts = node as unknown as Record<string, unknown>;
  for (const key in parts) {
    if (ERASED_KEYS.has(key)) continue;
    const value = parts[key];
    if (Array.isArray(value)) found.push(...value.filter(isNode));
    else if (isNode(value)) found.push(value);
  }
  return found;
}

function isNode(value: unknown): value is Node {
  return typeof value === "object" && value !== null && "type" in value && "start" in value;
}

/** The expression inside `as`, `!`, `satisfies`, `?.` and commas: the value is the same. */
export function unwrap(node: Node): Node {
  switch (node.type) {
    case "TSAsExpression":
    case "TSSatisfiesExpression":
    case "TSNonNullExpression":
    case "TSTypeAssertion":
    case "TSInstantiationExpression":
    case "ChainExpression":
    case "ParenthesizedExpression":
      return unwrap(node.expression);
    case "SequenceExpression":
      return unwrap(node.expressions.at(-1) ?? node);
    default:
      return node;
  }
}

/** A pattern's assignment targets: names and, in an assignment, members. */
export function targets(pattern: Node): Node[] {
  const node = unwrap(pattern);
  switch (node.type) {
    case "ObjectPattern":
      return node.properties.flatMap((it) =>
        targets(it.type === "RestElement" ? it.argument : it.value),
      );
    case "ArrayPattern":
      return node.elements.flatMap((it) => (it === null ? [] : targets(it)));
    case "AssignmentPattern":
      return targets(node.left);
    case "RestElement":
      return targets(node.argument);
    case "TSParameterProperty":
      return targets(node.parameter);
    default:
      return [node];
  }
}
