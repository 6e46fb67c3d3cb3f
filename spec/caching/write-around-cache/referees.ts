import { fail, stringify } from "kata/harness";
import type { Referee } from "kata/harness/async";
import type { Setup } from "../store-backed/cache.ts";
import { keyOf, type Race } from "../store-backed/race.ts";

export const onlyReadsFill: Referee<Setup, Race> = () => {
  const before = new Map<string, unknown>();
  return ({ subject: { cache, keys }, moved }) => {
    for (const key of keys) {
      const cached = cache.peek(key);
      const wasRead = moved?.port === "read" && moved.state === "resolved" && keyOf(moved) === key;
      if (cached !== undefined && cached !== before.get(key) && !wasRead) {
        fail(
          `peek(${stringify(key)})`,
          "only a read that resolves adds a value",
          stringify(cached),
        );
      }
      before.set(key, cached);
    }
  };
};
