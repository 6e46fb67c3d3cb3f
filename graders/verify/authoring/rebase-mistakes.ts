import { readFileSync } from "node:fs";
import { applyHunks, makeHunks } from "../../mistakes/edit.ts";
import { mergeEdit } from "../../mistakes/merge-edit.ts";
import { saveEntries, type Edit, type Entry } from "../../mistakes/mistakes-page.ts";
import { basesOf, isCostly, readMistakes } from "../../mistakes/read-mistakes.ts";
import type { Kata } from "../../model/kata.ts";
import { commitsOf, fileAt } from "../../run/git.ts";
import { isReliable } from "../matrix.ts";
import { tryEntries, type Tried } from "./try-entries.ts";

export interface Rebase {
  readonly rewritten: readonly { readonly id: string; readonly base: string }[];
  /** Left as they were, for their author to redo. */
  readonly left: readonly { readonly id: string; readonly why: string }[];
}

/**
 * After a right answer changed: rewrites each edit that can be carried over to it, or else to another
 * right answer, and keeps its meaning there: it compiles, and all that it names still catches it.
 */
export async function rebaseMistakes(kata: Kata, signal: AbortSignal): Promise<Rebase> {
  const mistakes = readMistakes(kata).filter(({ place }) => place.file === kata.paths.mistakes);
  const left = new Map<string, string>();
  const rewritten: (Entry & { edit: Edit })[] = [];
  const versions = new Map<string, string[]>();
  let open = mistakes.flatMap((mistake) => {
    const { id, edit, source } = mistake;
    if (typeof source !== "string") left.set(id, source.why);
    const isUnique = mistakes.filter((other) => other.id === id).length === 1;
    if (edit === undefined || !isUnique) return [];
    if (!versions.has(edit.base)) versions.set(edit.base, pastVersions(kata, edit.base));
    return { mistake, edits: candidates(kata, edit, versions.get(edit.base)!) };
  });
  // Each round tries the next candidate of all that are still open, in one worker.
  while (open.length > 0) {
    const round = open.flatMap((one) => {
      const { value: edit } = one.edits.next();
      return edit === undefined ? [] : { ...one, entry: { ...one.mistake, edit } };
    });
    const tried = await tryEntries(
      kata,
      round.map(({ entry }) => entry),
      signal,
    );
    open = [];
    for (const { mistake, edits, entry } of round) {
      const why = lostMeaning(entry, tried.get(entry.id));
      if (why === undefined) {
        left.delete(entry.id);
        if (entry.edit !== mistake.edit) rewritten.push(entry);
      } else {
        if (!left.has(entry.id)) left.set(entry.id, why);
        open.push({ mistake, edits });
      }
    }
  }
  if (rewritten.length > 0) saveEntries(kata.paths.mistakes, rewritten);
  return {
    rewritten: rewritten.map(({ id, edit }) => ({ id, base: edit.base })),
    left: [...left].map(([id, why]) => ({ id, why })),
  };
}

/** The edit as it is, then merged: on its own base first, then on those most like its old one. */
function* candidates(kata: Kata, edit: Edit, past: readonly string[]): Generator<Edit, undefined> {
  const [then] = past.flatMap((text) => {
    const edited = applyHunks(text, edit.hunks);
    return typeof edited === "string" ? { text, edited } : [];
  });
  const bases = [...basesOf(kata)]
    .filter(([base]) => base === edit.base || !isCostly(base))
    .map(([base, file]) => {
      const text = readFileSync(file, "utf8");
      const distance = base === edit.base ? -1 : makeHunks(then?.text ?? text, text).flat().length;
      return { base, text, distance };
    });
  for (const { base, text } of bases.sort((a, b) => a.distance - b.distance)) {
    const applied = applyHunks(text, edit.hunks);
    if (typeof applied === "string") yield base === edit.base ? edit : { ...edit, base };
    const merged = then && mergeEdit(then.text, then.edited, text);
    if (merged !== undefined && merged !== applied) yield { base, hunks: makeHunks(text, merged) };
  }
}

/** A right answer as git has it, newest first. */
function pastVersions({ paths: { solutionDir } }: Kata, base: string): string[] {
  return commitsOf(solutionDir, base).flatMap((commit) => fileAt(solutionDir, commit, base) ?? []);
}

function lostMeaning(
  { killedBy }: Entry,
  tried: Tried = { why: "it does not fit" },
): string | undefined {
  if ("why" in tried) return tried.why;
  const killers = tried.kills.filter(isReliable).map(({ killer }) => killer);
  const missed = killedBy.filter((killer) => !killers.includes(killer));
  return missed.length === 0 ? undefined : `it is no longer caught by ${missed.join(", ")}`;
}
