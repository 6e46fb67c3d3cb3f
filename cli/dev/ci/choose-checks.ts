import { slugOfPath } from "../../../graders/katas/catalog/paths.ts";
import {
  baseCommit,
  changedFiles,
  recentlyChangedFiles,
} from "../../../graders/katas/grading/run/git.ts";
import { findKatas } from "../../../graders/katas/catalog/catalog.ts";
import { isEngineFile } from "../../../graders/katas/verify/engine.ts";
import { slugsTouched } from "../../../graders/katas/verify/slugs-changed.ts";

/** What a change can affect, according to git. */
export interface Checks {
  /** The commit that the change is based on, if that is known. */
  readonly base: string | undefined;
  /** The files that changed. Without a base, none are known. */
  readonly files: readonly string[];
  /** The katas whose own files changed. Without a base, that is all, the last edited first. */
  readonly edited: readonly string[];
  /** The edited katas, or all of them if the engine changed. */
  readonly affected: readonly string[];
  /** A sentence for the log. */
  readonly reason: string;
}

/** @param ref what the change is based on; by default, origin/main */
export function chooseChecks(root: string, ref?: string): Checks {
  const katas = findKatas(root);
  const all = katas.map(({ slug }) => slug);
  const base = findBase(root, ref);
  const files = base === undefined ? undefined : changedFiles(root, base);
  if (base === undefined || files === undefined) {
    const recent = recentlyChangedFiles(root).flatMap((file) => slugOfPath(file) ?? []);
    const edited = [...new Set([...recent, ...all])].filter((slug) => all.includes(slug));
    const reason =
      "The base commit is unknown, so the katas that were edited last come first. KATA_BASE names one.";
    return { base: undefined, files: [], edited, affected: all, reason };
  }
  const edited = slugsTouched(root, katas, files);
  const engineFile = files.find(isEngineFile);
  const since = `since ${base.slice(0, 8)}`;
  return engineFile === undefined
    ? {
        base,
        files,
        edited,
        affected: edited,
        reason: `${edited.length} of ${all.length} katas changed ${since}.`,
      }
    : { base, files, edited, affected: all, reason: `The engine changed ${since}: ${engineFile}.` };
}

function findBase(root: string, ref: string | undefined): string | undefined {
  if (ref !== undefined) return baseCommit(root, ref);
  const base = baseCommit(root, "origin/main");
  // In a fresh clone, origin/main already includes the change.
  return base === baseCommit(root, "HEAD") ? undefined : base;
}
