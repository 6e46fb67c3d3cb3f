/** Budgets of `ttl-cache`: the cost of finding the next deadline, and what expired entries leave. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom, VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/caching/ttl-cache/stub.ts";

const BATCH = 250;
const WRITES = 50_000;
const random = new SeededRandom(1);
const keys = Array.from({ length: 60_000 }, (_, i) => `key-${String(i).padStart(8, "0")}`);
const shares = keys.map(() => random.next());

/** A full cache, in which most sets evict and some entries expire first. */
function churn({ TtlCache }: typeof Stub, capacity: number): () => void {
  const clock = new VirtualClock();
  const cache = new TtlCache<string, number>({ clock, ttlMs: 1, capacity });
  const visit = (i: number): unknown => {
    clock.advance(1);
    const [key, ttlMs] = [keys[i]!, 1 + Math.floor(shares[i]! * 4 * capacity)];
    cache.set(key, i, ttlMs);
    if (i % 4 === 0 && cache.delete(key)) cache.set(key, i, ttlMs);
    if (i % 4 === 2) cache.prune();
    return cache.has(key) && cache.get(key)! + cache.ttl(key) + cache.size;
  };
  const indexes = [...keys.keys()];
  for (const i of indexes.slice(-capacity)) visit(i);
  return inBatches(indexes, BATCH, visit);
}

export const bench = defineBench<typeof Stub>("ttl-cache", {
  workloads: [
    {
      id: "mixed",
      rule: 9,
      what: "250 sets with mixed TTLs, among other calls, at capacity 2,000",
      maxRatio: 30,
      setup: (subject) => churn(subject, 2_000),
    },
  ],
  growth: [
    {
      id: "mixed-grows",
      rule: 9,
      what: "every call, by number of entries",
      // In a smaller cache, a scan costs less than the rest of the work.
      sizes: [200, 2_000, 20_000],
      // A heap that is faster than the reference at small sizes has a slope up to 0.3 steeper.
      maxExcess: 0.55,
      setup: churn,
    },
  ],
  memory: [
    {
      id: "never-read",
      rule: 8,
      what: "per key that is set once, expires and is never read",
      elements: WRITES,
      // An entry that is kept takes about 100 bytes.
      maxBytes: 20,
      fill: ({ TtlCache }) => {
        const clock = new VirtualClock();
        const cache = new TtlCache<string, number>({ clock, ttlMs: 10 });
        // The oldest entry outlives the rest, so a sweep cannot stop at the first live one.
        cache.set("pinned", 0, Infinity);
        for (let i = 0; i < WRITES; i += 1) {
          clock.advance(1);
          cache.set(keys[i]!, i);
        }
        return cache;
      },
    },
    {
      id: "rewritten",
      rule: 8,
      what: "per set of the same ten keys, with a long TTL",
      elements: WRITES,
      maxBytes: 20,
      fill: ({ TtlCache }) => {
        const clock = new VirtualClock();
        const cache = new TtlCache<string, number>({ clock, ttlMs: 10 * WRITES });
        cache.set("expires first", 0);
        for (let i = 0; i < WRITES; i += 1) {
          clock.advance(1);
          cache.set(keys[i % 10]!, i);
        }
        return cache;
      },
    },
    {
      id: "pruned",
      rule: 8,
      what: "per expired value of 1 KB, after prune",
      elements: 5_000,
      maxBytes: 300,
      fill: ({ TtlCache }) => {
        const clock = new VirtualClock();
        const cache = new TtlCache<string, number[]>({ clock, ttlMs: 10 });
        for (let i = 0; i < 5_000; i += 1) cache.set(keys[i]!, Array<number>(128).fill(0.5));
        clock.advance(10);
        cache.prune();
        return cache;
      },
    },
  ],
});
