import { join } from "node:path";
import type { KataLocation } from "../catalog/catalog.ts";
import { importedFamilies } from "../catalog/families.ts";
import { kataPaths, slugOfPath } from "../catalog/paths.ts";
import { pathBelow } from "../../files/canonical-path.ts";
import { baseCommit, changedFiles } from "../grading/run/git.ts";
import { isEngineFile } from "./engine.ts";

/**
 * The katas whose files or families changed since the base commit; all of them when the engine did.
 * Undefined outside a repository, or when it has no such commit.
 */
export function slugsChanged(
  root: string,
  known: readonly KataLocation[],
  base?: string,
): string[] | undefined {
  const commit = baseCommit(root, base);
  const files = commit === undefined ? undefined : changedFiles(root, commit);
  if (files === undefined) return undefined;
  return files.some(isEngineFile)
    ? known.map(({ slug }) => slug)
    : slugsTouched(root, known, files);
}

/** The katas that own these files, or import their family. The paths are relative to the root. */
export function slugsTouched(
  root: string,
  known: readonly KataLocation[],
  files: readonly string[],
): string[] {
  const touched = new Set(files.map((file) => slugOfPath(file)));
  const hasChanged = (family: string): boolean =>
    files.some((file) => pathBelow(family, join(root, file)) !== undefined);
  return known
    .filter(
      ({ chapter, slug }) =>
        touched.has(slug) || importedFamilies(kataPaths(root, chapter, slug)).some(hasChanged),
    )
    .map(({ slug }) => slug);
}
