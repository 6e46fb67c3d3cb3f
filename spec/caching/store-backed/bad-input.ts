/** The calls that a cache in front of a store must refuse. */
import { call, construct, notIntegersIn, type Refusals } from "kata/harness";
import type { Cache, CacheClass, Setup } from "./cache.ts";

export function badCapacities(name: string, Cache: CacheClass): Refusals<Record<string, unknown>> {
  const store = { read: async () => 1, write: async () => {} };
  // A function, so that it can be called with `new`.
  function build(setup: Setup): Cache {
    return new Cache({ ...setup, store });
  }
  return {
    given: () => ({ [name]: build }),
    RangeError: notIntegersIn(1, Number.MAX_SAFE_INTEGER).map((capacity) =>
      construct(name, { capacity }),
    ),
  };
}

/** @param flush makes the cache write what it has put off */
export function badValues<C extends Cache>(
  Cache: CacheClass<C>,
  flush?: (cache: C) => Promise<void>,
): Refusals<{ set: Cache["set"]; look: () => Promise<unknown> }> {
  return {
    given: () => {
      const written: unknown[] = [];
      const write = async (_: string, value: unknown): Promise<void> => void written.push(value);
      const cache = new Cache({ store: { read: async () => 1, write }, capacity: 1 });
      const filled = cache.get("a");
      const look = async (): Promise<unknown> => {
        await filled;
        await flush?.(cache);
        return { written, cached: cache.peek("a") };
      };
      return { set: (key, value) => cache.set(key, value), look };
    },
    unchanged: ({ look }) => look(),
    TypeError: [call("set", "a", undefined)],
  };
}
