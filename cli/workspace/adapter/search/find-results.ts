import type { Context } from "../../../../graders/model/index.ts";
import { readDrillScope, readPackLessons } from "../../../../graders/study/index.ts";
import type { ResultGroup } from "../../api/search.ts";
import { groupMatches } from "./group-matches.ts";
import { indexPassages } from "./index-passages.ts";
import { packAnswerPassages, readPackAnswers } from "./pack-answers.ts";
import { readPassages } from "./read-passages.ts";

/** The last index, and what it was made from. A pack may change while the app is open. */
let last:
  { readonly sources: string; readonly search: ReturnType<typeof indexPassages> } | undefined;

export async function findResults(ctx: Context, query: string): Promise<ResultGroup[]> {
  const lessons = readPackLessons(ctx);
  const answers = await readPackAnswers(ctx.cwd);
  const sources = JSON.stringify([ctx.root, lessons, answers]);
  if (last?.sources !== sources) {
    const passages = [...readPassages(ctx.root, lessons), ...answers.flatMap(packAnswerPassages)];
    last = { sources, search: indexPassages(passages) };
  }
  return groupMatches(last.search(query), (await readDrillScope(ctx)).heldBack);
}
