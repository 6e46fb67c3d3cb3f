import { readIndex } from "../../../../graders/katas/index.ts";
import type { Context } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import { readDrillScope, readPackLessons } from "../../../../graders/study/index.ts";
import type { ResultGroup } from "../../api/search.ts";
import { readBuiltIndex } from "./built-index.ts";
import { designPassage } from "./exercise-passages.ts";
import { groupMatches } from "./group-matches.ts";
import { indexLibrary } from "./index-library.ts";
import { passagesOfPackLesson, readLessons } from "./lesson-passages.ts";
import { readPackAnswers } from "./pack-answers.ts";
import { otherKataPassage, readExercises } from "./read-exercises.ts";

/** Caches the last index, keyed by its sources, since a pack may change while the app is open. */
let last:
  | { readonly sources: string; readonly search: ReturnType<typeof indexLibrary> }
  | undefined;

/**
 * The search of the app and the terminal.
 * @param scope `exercises and lessons` leaves out the manual and our answers, which take most of the time to index
 */
export async function findResults(
  ctx: Context,
  query: string,
  scope: "everything" | "exercises and lessons" = "everything",
): Promise<ResultGroup[]> {
  const isEverything = scope === "everything";
  const katas = (await readIndex(ctx)).filter(({ status }) => status !== "draft");
  const lessons = readPackLessons(ctx);
  const answers = await readPackAnswers(findWorkspace(ctx.cwd));
  const sources = JSON.stringify([scope, ctx.root, katas, lessons, answers]);
  if (last?.sources !== sources) {
    const built = readBuiltIndex(ctx.root);
    const { ours = [], ofPacks = [] } = Object.groupBy(katas, ({ pack }) =>
      pack === undefined ? "ours" : "ofPacks",
    );
    const passages = [
      ...(built?.passages ?? [...(await readExercises(ctx, ours)), ...readLessons(ctx.root)]),
      ...(await Promise.all(ofPacks.map((kata) => otherKataPassage(ctx, kata)))),
      ...answers.map(({ system }) => designPassage(system)),
      ...lessons.flatMap(passagesOfPackLesson),
      ...(isEverything
        ? (await import("./manual-and-answers.ts")).readManualAndAnswers(answers)
        : []),
    ];
    last = { sources, search: indexLibrary(passages, built?.words) };
  }
  const matches = last.search(query);
  return groupMatches(matches, isEverything ? (await readDrillScope(ctx)).heldBack : new Set());
}
