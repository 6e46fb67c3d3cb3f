import { readFileSync } from "node:fs";
import { readTextFile } from "../../../files/read-text-file.ts";
import { languageOf } from "../../../model/language.ts";
import { pythonName } from "../../../model/python-names.ts";
import { parseModule } from "../run/static/parse-module.ts";
import { type Node, isErased, targets } from "../run/static/syntax.ts";

const MAX_NAMES = 8;

/** Explains which exports are missing, what the attempt exports instead, and what to write. */
export async function explainMissing(
  file: string,
  stub: string,
  missing: readonly string[],
): Promise<string> {
  if (languageOf(file) === "python")
    return `It does not define ${missing.map(pythonName).join(", ")}. Keep the names that the stub has.`;
  const lacks = `It does not export ${missing.join(", ")}.`;
  const program = await parseModule(readTextFile(file));
  if (typeof program === "string") return lacks;
  const names = program.body.flatMap(exportedBy);
  const has = names.slice(0, MAX_NAMES).join(", ") + (names.length > MAX_NAMES ? ", …" : "");
  const wanted = new RegExp(`^export [a-z* ]+ ${missing[0]}\\b`, "m").exec(
    readFileSync(stub, "utf8"),
  );
  return `${lacks} It exports ${has || "nothing"}. Write: ${wanted?.[0] ?? "export"}`;
}

function exportedBy(statement: Node): string[] {
  if (statement.type === "ExportDefaultDeclaration") {
    return [`${namesOf(statement.declaration)[0] ?? "a value"} as default`];
  }
  if (statement.type === "ExportAllDeclaration") return [`all of ${statement.source.value}`];
  if (statement.type !== "ExportNamedDeclaration" || isErased(statement)) return [];
  const { declaration, specifiers } = statement;
  return declaration
    ? namesOf(declaration)
    : specifiers.flatMap(({ exported }) => namesOf(exported));
}

function namesOf(node: Node): string[] {
  if (isErased(node)) return [];
  if (node.type === "Identifier") return [node.name];
  if (node.type === "VariableDeclaration")
    return node.declarations.flatMap(({ id }) => targets(id)).flatMap(namesOf);
  return "id" in node && node.id ? namesOf(node.id) : [];
}
