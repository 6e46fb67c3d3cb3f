import type { LibraryEntry } from "../../model/kata.ts";
import { chapterIdOf } from "./chapter-id.ts";
import { isCoreKata } from "./most-asked.ts";
import type { KataStanding } from "../../records/history/kata-record.ts";
import type { Records } from "../../records/history/records.ts";

/** The chapters whose lesson was read, or in which a kata was tried. */
export function touchedChapters(
  index: readonly LibraryEntry[],
  records: Records<KataStanding>,
  milestones: ReadonlySet<string>,
): Set<string> {
  return new Set([
    ...[...milestones].flatMap((it) => /^read ([\w:-]+)/.exec(it)?.[1] ?? []),
    ...index.filter(({ slug }) => records.of(slug).state !== "new").map(chapterIdOf),
  ]);
}

/** The chapters whose core katas are all solved. */
export function strongChapters(
  index: readonly LibraryEntry[],
  records: Records<KataStanding>,
): string[] {
  const core = index.filter(isCoreKata);
  const open = new Set(
    core.filter(({ slug }) => !records.of(slug).isSolved).map(({ chapter }) => chapter),
  );
  return [...new Set(core.map(({ chapter }) => chapter))]
    .filter((chapter) => !open.has(chapter))
    .toSorted();
}
