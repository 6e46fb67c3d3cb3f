import { z } from "zod";
import { MAX_QUERY_LENGTH, type SearchApi } from "../api/search.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

export function localSearch(ctx: LocalContext): SearchApi {
  return {
    find: checked(z.object({ query: z.string().max(MAX_QUERY_LENGTH) }), async ({ query }) =>
      (await import("./search/find-results.ts")).findResults(ctx, query),
    ),
  };
}
