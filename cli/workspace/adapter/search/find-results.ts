import type { Context } from "../../../../graders/model/index.ts";
import { readDrillScope, readPackLessons } from "../../../../graders/study/index.ts";
import type { ResultGroup } from "../../api/search.ts";
import { groupMatches } from "./group-matches.ts";
import { indexPassages } from "./index-passages.ts";
import { readPassages } from "./read-passages.ts";

/** The last index, and what it was made from. A pack's lessons may change while the app is open. */
let last:
  { readonly sources: string; readonly search: ReturnType<typeof indexPassages> } | undefined;

export async function findResults(ctx: Context, query: string): Promise<ResultGroup[]> {
  const lessons = readPackLessons(ctx);
  const sources = JSON.stringify([ctx.root, lessons]);
  if (last?.sources !== sources)
    last = { sources, search: indexPassages(readPassages(ctx.root, lessons)) };
  return groupMatches(last.search(query), (await readDrillScope(ctx)).heldBack);
}
