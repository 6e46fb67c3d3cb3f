/** Budgets of `lfu-cache`: no call may depend on the number of entries or on their frequencies. */
import { defineBench, inBatches, zipfIndexes } from "kata/harness";
import type * as Stub from "../../../katas/caching/lfu-cache/stub.ts";

const BATCH = 500;
const keys = Array.from({ length: 50_000 }, (_, i) => `key-${String(i).padStart(8, "0")}`);
const requests = zipfIndexes(100_000, 5_000, { exponent: 0.8 }).map((i) => keys[i]!);

function filled({ LfuCache }: typeof Stub, capacity: number): Stub.LfuCache<string, number> {
  const cache = new LfuCache<string, number>({ capacity });
  for (const key of keys.slice(0, capacity)) cache.set(key, 1);
  return cache;
}

export const bench = defineBench<typeof Stub>("lfu-cache", {
  workloads: [
    {
      id: "zipf",
      rule: 9,
      what: "500 skewed gets, with a set after each miss, at capacity 1,000",
      maxRatio: 30,
      setup: (subject) => {
        const cache = filled(subject, 1_000);
        return inBatches(requests, BATCH, (key) => cache.get(key) ?? cache.set(key, 1));
      },
    },
  ],
  growth: [
    {
      id: "evict-grows",
      rule: 9,
      what: "an eviction among popular entries, by capacity",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.5,
      setup: (subject, size) => {
        const cache = filled(subject, size);
        // Each newcomer evicts the one before. With a large lowest bucket, V8 would be slow to find
        // the first entry of a Set, and that design should pass.
        for (const key of keys.slice(0, size)) cache.get(key);
        return inBatches(keys.slice(10_000), BATCH / 2, (key) => cache.set(key, 1));
      },
    },
    {
      id: "hit-grows",
      rule: 9,
      what: "a hit, by number of entries with the same frequency",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.5,
      setup: (subject, size) => {
        const cache = filled(subject, size);
        // 7,919 is prime, so each round visits every key, far from the previous one.
        const round = Array.from({ length: size }, (_, i) => keys[(i * 7_919) % size]!);
        return inBatches([...round, ...round.toReversed()], 200, (key) => cache.get(key));
      },
    },
    {
      id: "delete-grows",
      rule: 9,
      what: "a delete, a set and the reads, by number of entries",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.5,
      setup: (subject, size) => {
        const cache = filled(subject, size);
        const held = zipfIndexes(20_000, size, { exponent: 0.1 }).map((i) => keys[i]!);
        return inBatches(held, 200, (key) => {
          if (cache.has(key)) cache.delete(key);
          cache.set(key, cache.size);
          return cache.peek(key)! + cache.frequency(key);
        });
      },
    },
    {
      id: "one-hot",
      rule: 9,
      what: "set and delete, by the frequency of the only other entry",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.5,
      setup: ({ LfuCache }, size) => {
        const cache = new LfuCache<string, number>({ capacity: 2 });
        for (let i = 0; i < size; i += 1) cache.set("hot", 1);
        return inBatches(keys, BATCH / 2, (key) => {
          cache.set(key, 1);
          cache.delete(key);
        });
      },
    },
  ],
  memory: [
    {
      id: "history",
      rule: 9,
      what: "per hit, miss and eviction, at capacity 10",
      elements: keys.length,
      // An empty bucket or a remembered count takes 40 bytes or more.
      maxBytes: 15,
      fill: (subject) => {
        const cache = filled(subject, 10);
        for (const key of keys) {
          cache.get(keys[0]!);
          cache.get(key);
          cache.set(key, 1);
        }
        return cache;
      },
    },
  ],
});
