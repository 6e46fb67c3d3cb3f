/** What the budgets do with a cache whose sets wait for the store. */
import { zipfIndexes, type CallCounter } from "kata/harness";
import type { Cache, CacheClass } from "./cache.ts";

export const IDLE_KEYS = 40_000;

export async function countReads(Cache: CacheClass, counter: CallCounter): Promise<void> {
  const store = counter.watch({ read: async () => 1, write: async () => {} }, ["read"]);
  const cache = new Cache({ store, capacity: 100 });
  for (const [i, index] of zipfIndexes(2_000, 500, { exponent: 0.8 }).entries()) {
    const key = `key-${index}`;
    if (i % 5 === 0) await cache.set(key, 1);
    else await Promise.all(Array.from({ length: 5 }, () => cache.get(key)));
  }
}

/** Reads and writes each key at once, and then reads it again. The store fails for half of them. */
export async function fillWithIdleKeys(Cache: CacheClass): Promise<Cache> {
  const error = new Error("the store is down");
  const read = async (key: string): Promise<number> => {
    if (key.startsWith("failing")) throw error;
    return 1;
  };
  const write = async (key: string): Promise<void> => void (await read(key));
  const cache = new Cache({ store: { read, write }, capacity: 100 });
  for (let i = 0; i < IDLE_KEYS / 2; i += 1) {
    for (const key of [`working-${i}`, `failing-${i}`]) {
      await Promise.allSettled([cache.get(key), cache.set(key, 2)]);
      await Promise.allSettled([cache.get(key)]);
    }
  }
  return cache;
}
