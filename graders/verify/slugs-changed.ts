import { slugOfPath } from "../content/catalog/paths.ts";
import { baseCommit, changedFiles } from "../grading/run/git.ts";

/** The code that judges every kata. If it changes, they must all be verified again. */
const ENGINE =
  /^graders\/(harness|kit|grading\/(run|judge|grade)|content\/mistakes|verify)\/(?!.*\.test\.ts$)/;

/**
 * The katas whose files changed since the base commit; all of them when the engine did. Undefined
 * outside a repository, or when it has no such commit.
 */
export function slugsChanged(
  root: string,
  known: readonly string[],
  base?: string,
): string[] | undefined {
  const commit = baseCommit(root, base);
  const files = commit === undefined ? undefined : changedFiles(root, commit);
  if (files === undefined) return undefined;
  if (files.some((file) => ENGINE.test(file))) return [...known];
  const touched = new Set(files.map((file) => slugOfPath(file)));
  return known.filter((slug) => touched.has(slug));
}
