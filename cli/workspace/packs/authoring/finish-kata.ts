import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { saveFile, withCrlf, withLf } from "../../../../graders/files/index.ts";
import { generatedPythonFiles, writeManifest } from "../../../../graders/katas/index.ts";
import type { Kata } from "../../../../graders/model/index.ts";
import { isWrittenFrom, kataTemplates, keepsInterfaceOf, textOf } from "./kata-templates.ts";
import { refreshStatement } from "./refresh-statement.ts";

/** The files that `finishKata` has changed. */
export interface KataChanges {
  readonly deleted: readonly string[];
  readonly updated: readonly string[];
}

/**
 * Does the chores that are left when an author has replaced an example's stub, reference, spec and
 * statement. The pack itself changes, because a class is graded with it, by the same spec hash.
 */
export async function finishKata(kata: Kata): Promise<KataChanges> {
  const deleted = leftoverFiles(kata);
  for (const file of deleted) rmSync(file);
  const updated = dropLeftoverFields(kata) ? [kata.paths.manifest] : [];
  const { statement } = kata.paths;
  const page = readFileSync(statement, "utf8");
  const fresh = await refreshStatement(withLf(page), kata);
  if (fresh !== withLf(page)) {
    saveFile(statement, page.includes("\r\n") ? withCrlf(fresh) : fresh);
    updated.push(statement);
  }
  for (const [file, text] of pythonFiles(kata)) {
    if (text === textOf(file)) continue;
    saveFile(file, text);
    updated.push(file);
  }
  return { deleted, updated };
}

/** The files that are exactly an example's, and belong to a stub that is gone. No work is lost with them. */
function leftoverFiles(kata: Kata): string[] {
  const { examples, bench, solutionDir } = kata.paths;
  const files = new Set<string>();
  for (const template of kataTemplates()) {
    if (keepsInterfaceOf(kata, template)) continue;
    if (isWrittenFrom(examples, template.examples)) files.add(examples);
    if (isWrittenFrom(bench, template.bench)) files.add(bench);
    for (const [name, source] of template.solutions)
      if (isWrittenFrom(join(solutionDir, name), source)) files.add(join(solutionDir, name));
  }
  return [...files];
}

/** Removes the levels and the sample request of the example service from kata.json, if the service is another. */
function dropLeftoverFields(kata: Kata): boolean {
  for (const template of kataTemplates()) {
    const start = template.manifest.indexOf('"serve"');
    if (start < 0 || keepsInterfaceOf(kata, template)) continue;
    const example = JSON.parse(`{${template.manifest.slice(start)}`) as Record<string, unknown>;
    const fields = (["serve", "levels"] as const).filter(
      (field) => JSON.stringify(written(kata)[field]) === JSON.stringify(example[field]),
    );
    if (fields.length === 0) continue;
    writeManifest(kata.paths.manifest, () =>
      Object.fromEntries(fields.map((it) => [it, undefined])),
    );
    return true;
  }
  return false;
}

/** kata.json without the defaults that its schema adds. */
function written({ paths }: Kata): Record<string, unknown> {
  return JSON.parse(textOf(paths.manifest).trim()) as Record<string, unknown>;
}

function pythonFiles(kata: Kata): Iterable<readonly [file: string, text: string]> {
  try {
    return [...generatedPythonFiles(kata)];
  } catch {
    return []; // Verification reports the mistake in python.yaml.
  }
}
