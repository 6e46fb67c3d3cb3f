import { spawn } from "node:child_process";
import type { ESTree } from "rolldown/utils";
import { KataError } from "../../../content/model/kata-error.ts";
import { schedulingOf, startDeadline } from "../deadline.ts";

/** Parsing, and questions about a node that do not need scope analysis. */

export type Node = ESTree.Node;
export type Program = ESTree.Program;

/** The compiler's own parser, so what is checked is what will run. Types stay in the tree. */
const OPTIONS = { lang: "ts", sourceType: "module", preserveParens: false } as const;

/**
 * The parser recurses in native code, so deep nesting crashes the whole process with a segmentation
 * fault that JavaScript cannot catch. Below these counts of opening brackets and characters,
 * nesting uses at most four fifths of an 8 MB stack.
 */
const MAX_SAFE_BRACKETS = 1_000;
const MAX_SAFE_CHARACTERS = 16_000;
const PROBE_MS = 10_000;

/** The syntax tree; `broken` when the text does not parse, `too-deep` when parsing it is dangerous. */
export async function parseModule(text: string): Promise<Program | "broken" | "too-deep"> {
  if (isLarge(text) && !(await survivesParsing(text))) return "too-deep";
  const { parseSync } = await import("rolldown/utils");
  const { program, errors } = parseSync("attempt.ts", text, OPTIONS);
  return errors.some(({ severity }) => severity === "Error") ? "broken" : program;
}

function isLarge(text: string): boolean {
  return (
    text.length > MAX_SAFE_CHARACTERS || (text.match(/[([{<]/g)?.length ?? 0) > MAX_SAFE_BRACKETS
  );
}

/**
 * Parses in a separate process that is allowed to crash. Takes about 60 ms, for large files only.
 */
function survivesParsing(text: string): Promise<boolean> {
  const script = `
    import { readFileSync } from "node:fs";
    const { parseSync } = await import(${JSON.stringify(import.meta.resolve("rolldown/utils"))});
    void parseSync("attempt.ts", readFileSync(0, "utf8"), ${JSON.stringify(OPTIONS)}).program;`;
  return new Promise((settle, reject) => {
    const child = spawn(process.execPath, ["--input-type=module", "--eval", script], {
      env: {},
      stdio: ["pipe", "ignore", "ignore"],
    });
    const cancel = startDeadline(PROBE_MS, schedulingOf(child.pid), (how) => {
      if (how === "starved") reject(new KataError("too-busy"));
      child.kill("SIGKILL");
    });
    child.on("error", reject);
    child.on("close", (code) => {
      cancel();
      settle(code === 0);
    });
    // It may be dead before it has read everything.
    child.stdin.on("error", () => undefined);
    child.stdin.end(text);
  });
}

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
