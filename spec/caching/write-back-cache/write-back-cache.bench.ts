/** Budgets of `write-back-cache`: the writes that it saves, and what evicted keys leave behind. */
import { defineBench } from "kata/harness";
import type * as Stub from "../../../katas/caching/write-back-cache/stub.ts";

const KEYS = 20_000;

export const bench = defineBench<typeof Stub>("write-back-cache", {
  counts: [
    {
      id: "hot-counters",
      rule: 5,
      what: "store writes for 10,000 sets of 100 keys, with a flush after every 1,000",
      maxRatio: 1.5,
      run: async ({ WriteBackCache }, counter) => {
        const store = counter.watch({ read: async () => 0, write: async () => {} }, ["write"]);
        const cache = new WriteBackCache<number>({ store, capacity: 100 });
        for (let i = 1; i <= 10_000; i += 1) {
          await cache.set(`key-${i % 100}`, i);
          if (i % 1_000 === 0) await cache.flush();
        }
      },
    },
  ],
  memory: [
    {
      id: "evicted-keys",
      rule: 10,
      what: "per key that was read, set and evicted, at capacity 100",
      elements: KEYS,
      // A map entry that is kept for each key takes over 60 bytes.
      maxBytes: 20,
      fill: async ({ WriteBackCache }) => {
        const store = { read: async () => 0, write: async () => {} };
        const cache = new WriteBackCache<number>({ store, capacity: 100 });
        for (let i = 0; i < KEYS; i += 1) {
          await cache.get(`key-${i}`);
          await cache.set(`key-${i}`, 1);
          if (i % 1_000 === 0) await cache.flush();
        }
        return cache;
      },
    },
  ],
});
