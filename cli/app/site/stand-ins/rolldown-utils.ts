import { parse, type ParserOptions } from "@babel/parser";
import type { Program } from "../../../../graders/katas/grading/run/static/syntax.ts";

const OPTIONS: ParserOptions = {
  sourceType: "module",
  plugins: [
    ["estree", { classFeatures: true }],
    "typescript",
    "decorators",
    "decoratorAutoAccessors",
  ],
  createImportExpressions: true,
  attachComment: false,
  // Babel objects to more than the compiler does, and such code must still be checked.
  errorRecovery: true,
};

type Loose = Record<string, unknown>;

/**
 * Node's parser is native code. Babel's gives the same tree, but for the few nodes in `conform`.
 * @throws SyntaxError, or the engine's own error if the stack overflows
 */
export function parseSync(_name: string, text: string): { program: Program } {
  const { program } = parse(text, OPTIONS);
  conform(program, text);
  return { program: program as unknown as Program };
}

function conform(value: unknown, text: string): void {
  if (typeof value !== "object" || value === null) return;
  const node = value as Loose;
  delete node["loc"];
  for (const child of Object.values(node)) conform(child, text);
  switch (node["type"]) {
    case "TSEnumDeclaration":
      node["body"] = { ...node, type: "TSEnumBody" };
      break;
    case "ClassDeclaration":
    case "ClassExpression":
      node["superTypeArguments"] = node["superTypeParameters"];
      delete node["superTypeParameters"];
      node["decorators"] ??= [];
      break;
    case "TSImportEqualsDeclaration":
      // Babel makes a leading `export` part of the node.
      node["start"] = text.indexOf("import", node["start"] as number);
      break;
    case "TSDeclareMethod":
      node["type"] = "TSEmptyBodyFunctionExpression";
      break;
    case "ClassAccessorProperty":
    case "AccessorProperty":
      node["type"] = "AccessorProperty";
      node["decorators"] ??= [];
      break;
    case "MethodDefinition":
    case "PropertyDefinition":
    case "TSParameterProperty":
      node["decorators"] ??= [];
      break;
  }
}
