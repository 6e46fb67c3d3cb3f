/** Worked cases for `multi-level-cache`, at sizes that its scripts do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/caching/multi-level-cache/stub.ts";

export function largeCases({ MultiLevelCache }: Pick<typeof Stub, "MultiLevelCache">): WorkedCases {
  const create = (capacities: number[]): Stub.MultiLevelCache<number, number> =>
    new MultiLevelCache({
      levels: capacities.map((capacity) => ({ capacity, latencyMs: 1 })),
      missPenaltyMs: 1,
    });
  return {
    "levels of 70,000 and 2 get the keys 0 to 70,002, with get(0) right after key 2": () => {
      const cache = create([70_000, 2]);
      for (const i of upTo(70_003)) {
        cache.set(i, i);
        if (i === 2) cache.get(0);
      }
      equal(
        [0, 1, 2, 3].map((key) => cache.levelOf(key)),
        [2, undefined, 2, 1],
        "levelOf for keys 0 to 3",
      );
    },
    "a key sinks through 70 levels of one": () => {
      const cache = create(Array<number>(70).fill(1));
      for (const i of upTo(70)) cache.set(i, i);
      equal(cache.get(0)?.level, 70, "the level where get finds it");
    },
  };
}
