import { readFileSync } from "node:fs";
import { findKata } from "../../../../graders/katas/index.ts";
import type { Library, LibraryEntry } from "../../../../graders/model/index.ts";
import { readBuiltPassages } from "./built-index.ts";
import { EXERCISE_PASSAGES_FILE, kataPassage } from "./exercise-passages.ts";
import type { Passage } from "./passage.ts";

/** The passages of the coding katas and our design problems. Those of our own exercises come from the build. */
export async function readExercises(
  library: Library,
  katas: readonly LibraryEntry[],
): Promise<Passage[]> {
  const built = readBuiltPassages(EXERCISE_PASSAGES_FILE);
  const passages = built.filter(({ kind }) => kind === "design");
  for (const kata of katas) {
    const ours = built.find(({ page, heading }) => page === kata.slug && heading === kata.title);
    passages.push(ours ?? (await otherKataPassage(library, kata)));
  }
  return passages;
}

/**
 * The passage of a kata that the build has not indexed. If its statement is unreadable, only the title is
 * searchable.
 */
export async function otherKataPassage(library: Library, kata: LibraryEntry): Promise<Passage> {
  try {
    const { paths } = await findKata(library, kata.slug);
    return kataPassage(kata, readFileSync(paths.statement, "utf8"));
  } catch {
    return kataPassage(kata, "");
  }
}
