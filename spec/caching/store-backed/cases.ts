/** More calls at once than any timeline has, and sets that repeat a value. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type { CacheClass } from "./cache.ts";

export function readCases(Cache: CacheClass): WorkedCases {
  return {
    "1,100 keys miss at once, twice each, and the last one 1,100 times more": async () => {
      let reads = 0;
      const read = async (key: string): Promise<string> => {
        reads += 1;
        return key;
      };
      const cache = new Cache({ store: { read, write: async () => {} }, capacity: 2 });
      const keys = Array.from({ length: 3_300 }, (_, i) => `k${Math.min(i, 2_199) % 1_100}`);
      const answers = await Promise.all(Array.from(upTo(keys.length), (i) => cache.get(keys[i]!)));
      equal(keys.filter((key, i) => answers[i] !== key).length, 0, "gets with a wrong answer");
      equal(reads, 1_100, "reads of the store");
    },
  };
}

export function capacityCases(Cache: CacheClass): WorkedCases {
  return {
    "gets of k0 to k4999 fill a cache of 5,000, then come gets of k0 and of a new key":
      async () => {
        const cache = new Cache({
          store: { read: async () => 1, write: async () => {} },
          capacity: 5_000,
        });
        for (const i of upTo(5_001)) await cache.get(`k${i % 5_000}`);
        await cache.get("new");
        equal(cache.size, 5_000, "size");
        equal(
          ["k0", "k1", "k2"].map((key) => cache.peek(key)),
          [1, undefined, 1],
          "peek of k0, k1 and k2",
        );
      },
  };
}

/** For a cache that writes every set. */
export function writeCases(Cache: CacheClass): WorkedCases {
  return {
    "1,100 sets of one key are made at once, four for each value, and every third write fails":
      async () => {
        const written: unknown[] = [];
        const error = new Error("the store is down");
        const write = async (_: string, value: unknown): Promise<void> => {
          if (written.push(value) % 3 === 0) throw error;
        };
        const cache = new Cache({ store: { read: async () => 1, write }, capacity: 1 });
        const sets = await Promise.allSettled(
          Array.from(upTo(1_100), (i) => cache.set("a", i >> 2)),
        );
        for (const [i, { status }] of sets.entries()) {
          equal(written[i], i >> 2, `the value of write ${i + 1}`);
          equal(status, i % 3 === 2 ? "rejected" : "fulfilled", `set ${i + 1}`);
        }
      },
    "a key is set to the very object that a get has just returned": async () => {
      let writes = 0;
      const store = { read: async () => ({}), write: async () => void (writes += 1) };
      const cache = new Cache({ store, capacity: 1 });
      await cache.set("a", await cache.get("a"));
      equal(writes, 1, "writes to the store");
    },
  };
}
