/** Budgets of `eviction-policies`: no policy may search, copy or pile up its keys. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/caching/eviction-policies/stub.ts";

const BATCH = 200;
const SIZES = [200, 2_000, 20_000];
const ALL = ["fifo", "lifo", "mru", "random"] as const;
const keys = Array.from({ length: 100_000 }, (_, i) => `key-${String(i).padStart(8, "0")}`);

function fullCaches(
  { PolicyCache }: typeof Stub,
  policies: readonly Stub.Policy[],
  capacity: number,
): Stub.PolicyCache<string, number>[] {
  return policies.map((policy) => {
    const random = new SeededRandom(1);
    const cache = new PolicyCache<string, number>({ policy, capacity, random });
    for (const key of keys.slice(0, capacity)) cache.set(key, 0);
    return cache;
  });
}

function churn(caches: Stub.PolicyCache<string, number>[]): () => void {
  return inBatches(keys.slice(20_000), BATCH, (key) => {
    for (const cache of caches) cache.set(key, 1);
  });
}

export const bench = defineBench<typeof Stub>("eviction-policies", {
  workloads: [
    {
      id: "churn",
      rule: 9,
      what: "200 evicting sets under each policy, at capacity 1,000",
      maxRatio: 30,
      setup: (subject) => churn(fullCaches(subject, ALL, 1_000)),
    },
  ],
  growth: [
    {
      id: "evict-grows",
      rule: 9,
      // Not fifo: the first key of a large Map is slow to find in V8, and that design should pass.
      what: "an eviction under lifo, mru and random, by capacity",
      sizes: SIZES,
      maxExcess: 0.4,
      setup: (subject, size) => churn(fullCaches(subject, ALL.slice(1), size)),
    },
    {
      id: "delete-grows",
      rule: 9,
      what: "every other call under each policy, by capacity",
      sizes: SIZES,
      maxExcess: 0.4,
      setup: (subject, size) => {
        const caches = fullCaches(subject, ALL, size);
        const random = new SeededRandom(2);
        const held = Array.from({ length: 100 * BATCH }, () => keys[random.below(size)]!);
        return inBatches(held, BATCH / 2, (key) => {
          for (const cache of caches) {
            if (cache.has(key)) cache.get(key);
            cache.delete(key);
            cache.set(key, cache.size);
          }
        });
      },
    },
  ],
  memory: [
    {
      id: "history",
      rule: 9,
      what: "per key that has come and gone, at capacity 10",
      elements: keys.length,
      // One pointer per key would be 8 bytes.
      maxBytes: 5,
      fill: (subject) =>
        fullCaches(subject, ALL, 10).map((cache) => {
          for (const key of keys.slice(10)) {
            cache.set(key, 1);
            cache.get(key);
            cache.delete(key);
          }
          return cache;
        }),
    },
  ],
});
