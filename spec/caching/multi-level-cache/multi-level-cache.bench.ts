/** Budgets of `multi-level-cache`: no call may search a level, or remember past gets. */
import { defineBench, inBatches, zipfIndexes } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/caching/multi-level-cache/stub.ts";

const BATCH = 500;
const keys = Array.from({ length: 100_000 }, (_, i) => `key-${String(i).padStart(8, "0")}`);
const requests = zipfIndexes(100_000, 5_000, { exponent: 0.8 }).map((i) => keys[i]!);

function withLevels(
  { MultiLevelCache }: typeof Stub,
  ...capacities: number[]
): Stub.MultiLevelCache<string, number> {
  const levels = capacities.map((capacity) => ({ capacity, latencyMs: 1 }));
  return new MultiLevelCache({ levels, missPenaltyMs: 100 });
}

export const bench = defineBench<typeof Stub>("multi-level-cache", {
  workloads: [
    {
      id: "three-levels",
      rule: 10,
      what: "500 skewed gets, with a set after each miss, on levels of 10, 100 and 1,000",
      maxRatio: 30,
      setup: (subject) => {
        const cache = withLevels(subject, 10, 100, 1_000);
        return inBatches(requests, BATCH, (key) => cache.get(key) ?? cache.set(key, 1));
      },
    },
  ],
  growth: [
    {
      id: "promotion-grows",
      rule: 10,
      // Level 1 stays small and nothing is dropped: V8 is slow to find the first key of a large Map.
      what: "every call on a key in level 2, by the size of that level",
      sizes: [80, 800, 8_000],
      maxExcess: 0.45,
      setup: (subject, size) => {
        const cache = withLevels(subject, 10, size);
        for (const key of keys.slice(0, size)) cache.set(key, 1);
        const random = new SeededRandom(1);
        const any = (): string => keys[random.below(size)]!;
        const pairs = Array.from({ length: 40 * BATCH }, () => [any(), any()] as const);
        return inBatches(pairs, BATCH / 4, ([used, replaced]) => {
          cache.get(used);
          if (cache.levelOf(replaced) !== undefined) cache.delete(replaced);
          cache.set(replaced, cache.stats().misses);
        });
      },
    },
  ],
  memory: [
    {
      id: "history",
      rule: 10,
      what: "per key that has passed through levels of 10 and 100",
      elements: keys.length,
      // One number per get would be 16 bytes here.
      maxBytes: 8,
      fill: (subject) => {
        const cache = withLevels(subject, 10, 100);
        for (const key of keys) {
          cache.get(key);
          cache.set(key, 1);
          cache.get(key);
        }
        return cache;
      },
    },
  ],
});
