import { equal, stringify } from "kata/harness";
import type { Referee } from "kata/harness/async";
import type { Setup } from "../store-backed/cache.ts";
import { keyOf, valueOf, type Race } from "../store-backed/race.ts";

/** The cache changes only when a read ends or a write succeeds. */
export const storeFirst: Referee<Setup, Race> = () => {
  const before = new Map<string, unknown>();
  return ({ subject: { cache, keys }, moved, settled }) => {
    const mayChange =
      moved?.state === "resolved" || (moved?.state === "rejected" && moved.port === "read");
    for (const key of keys) {
      const what = `peek(${stringify(key)}), although no write has just succeeded`;
      if (!mayChange) equal(cache.peek(key), before.get(key), what);
      before.set(key, cache.peek(key));
    }
    for (const set of settled.filter((it) => it.method === "set" && it.state === "resolved")) {
      equal(cache.peek(keyOf(set)), valueOf(set), `the cached value after ${set.name}`);
    }
  };
};
