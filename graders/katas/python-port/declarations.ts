import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type ESTree, parseSync } from "rolldown/utils";
import { BUILT } from "../catalog/paths.ts";

/** An export of a TypeScript file. */
export interface Declaration {
  readonly name: string;
  readonly node: ESTree.Declaration;
  /** The text of the whole file. */
  readonly source: string;
  readonly doc: string;
}

export function declarationsIn(source: string, file = "stub.ts"): Declaration[] {
  const { program, errors } = parseSync(file, source);
  if (errors[0] !== undefined) throw new Error(`${file} has a syntax error: ${errors[0].message}`);
  return program.body.flatMap((statement) => {
    const node = statement.type === "ExportNamedDeclaration" ? statement.declaration : null;
    if (node === null) return [];
    const id = node.type === "VariableDeclaration" ? node.declarations[0]?.id : node.id;
    if (id?.type !== "Identifier") return [];
    return { name: id.name, node, source, doc: docBefore(source, statement) };
  });
}

/** The types that a stub can import from `kata/kit`. */
export function kitDeclarations(): Declaration[] {
  const exports = readFileSync(BUILT.kitTypes, "utf8").matchAll(/^export type .* "(.+)\.ts"/gm);
  return [...exports].flatMap(([, module]) => {
    const file = join(dirname(BUILT.kitTypes), `${module}.d.ts`);
    return declarationsIn(readFileSync(file, "utf8"), file);
  });
}

/** The doc comment of a node, as one line. */
export function docBefore(source: string, { start }: ESTree.Span): string {
  const before = source.slice(0, start).trimEnd();
  if (!before.endsWith("*/")) return "";
  return before
    .slice(before.lastIndexOf("/*") + 2, -2)
    .replace(/^\s*\*/gm, "")
    .replace(/\s+/g, " ")
    .trim();
}
