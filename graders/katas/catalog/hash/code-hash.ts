import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { type ESTree, parseSync, transformSync } from "rolldown/utils";
import { bytesToHash } from "../../../files/line-endings.ts";
import { shortHash } from "./short-hash.ts";
import { statementText } from "./statement-text.ts";

const PARSING = { preserveParens: false } as const;

/**
 * A hash of the statements in these files; imports are not followed. It ignores comments, types,
 * formatting, local names, and which of the files holds a statement.
 */
export function codeHash(files: readonly string[]): string {
  const digests = files
    .flatMap<string | Buffer>((file) =>
      file.endsWith(".ts") ? statementsIn(file) : [bytesToHash(file)],
    )
    .map((text) => createHash("sha256").update(text).digest("hex"));
  return shortHash([...new Set(digests)].sort());
}

/** Unlike {@link codeHash}, this includes types, which an attempt is checked against. */
export function interfaceHash(stub: string): string {
  const { program } = parseSync("stub.ts", readFileSync(stub, "utf8"), PARSING);
  return shortHash(program.body.map((statement) => statementText(statement)));
}

function statementsIn(file: string): string[] {
  // Ignore tsconfig.json: a clone has ours, but an installed package has none or someone else's.
  const { code } = transformSync(file, readFileSync(file, "utf8"), { tsconfig: false });
  const { body } = parseSync("module.js", code, PARSING).program;
  const imported = new Map(body.flatMap(importedNames));
  return body.flatMap((node) => {
    if (node.type === "ImportDeclaration") return [];
    const statement = "declaration" in node ? node.declaration : node;
    return statement === null ? [] : statementText(statement, imported);
  });
}

/** The original name of each import, after the name of its package if that is not kata. */
function importedNames(node: ESTree.Node): [local: string, original: string][] {
  if (node.type !== "ImportDeclaration") return [];
  const prefix = /^(\.|kata\/)/.test(node.source.value) ? "" : `${node.source.value}:`;
  return node.specifiers.map((specifier) => {
    const original = specifier.type === "ImportSpecifier" ? specifier.imported : specifier.local;
    return [specifier.local.name, prefix + ("name" in original ? original.name : original.value)];
  });
}
