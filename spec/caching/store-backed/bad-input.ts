/** Not for `check.refuses`: a set may reject instead of throwing. */
import { equal, notIntegersIn, throws } from "kata/harness";
import type { Cache, CacheClass, Setup } from "./cache.ts";

/** Bad capacities, and a good one with which to set a bad value. */
export const BAD_INPUTS: Setup[] = [...notIntegersIn(1, Number.MAX_SAFE_INTEGER), 1].map(
  (capacity) => ({ capacity }),
);

/** @param flush makes the cache write what it has put off */
export function refusesBadInput<C extends Cache>(
  Cache: CacheClass<C>,
  flush?: (cache: C) => Promise<void>,
): (setup: Setup) => Promise<void> {
  return async ({ capacity }) => {
    const written: unknown[] = [];
    const write = async (_: string, value: unknown): Promise<void> => void written.push(value);
    const build = (): C => new Cache({ store: { read: async () => 1, write }, capacity });
    if (capacity !== 1) return throws(build, "RangeError", "the constructor");
    const cache = build();
    await cache.get("a");
    const refusal = await (async () => cache.set("a", undefined))().catch(({ name }) => name);
    equal(refusal, "TypeError", 'set("a", undefined)');
    await flush?.(cache);
    equal({ written, cached: cache.peek("a") }, { written: [], cached: 1 }, "afterward");
  };
}
