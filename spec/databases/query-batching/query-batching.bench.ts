/** Budgets of `query-batching`. A timed call cannot await, so only the open batch is timed. */
import { defineBench, inBatches } from "kata/harness";
import type * as Stub from "../../../katas/databases/query-batching/stub.ts";

type Subject = typeof Stub;
const never: Stub.Scheduler = { after: () => () => undefined };
const KEYS = 20_000;

export const bench = defineBench<Subject>("query-batching", {
  workloads: [],
  growth: [
    {
      id: "load-grows",
      rule: 13,
      what: "a load, by number of keys in the open batch",
      sizes: [50, 500, 5_000],
      maxExcess: 0.4,
      setup: ({ BatchLoader }, size) => {
        const loader = new BatchLoader<{ id: number }, never>({
          scheduler: never,
          batch: async () => [],
          maxBatchSize: size + 1,
          cache: false,
          cacheKey: (key) => JSON.stringify(key),
        });
        const keys = Array.from({ length: size }, (_, id) => ({ id }));
        for (const key of keys) void loader.load(key);
        return inBatches(keys.slice(-50), 50, (key) => loader.load(key));
      },
    },
  ],
  memory: [
    {
      id: "cached-key",
      rule: 4,
      what: "per cached key",
      elements: KEYS,
      maxBytes: 600,
      fill: (subject) => loadAll(subject, true),
    },
    {
      id: "uncached-key",
      rule: 13,
      what: "per key loaded without the cache",
      elements: KEYS,
      // A key that is kept takes about 40 bytes or more.
      maxBytes: 20,
      fill: (subject) => loadAll(subject, false),
    },
  ],
});

/** Every batch fills up, so none needs a timer. */
function loadAll({ BatchLoader }: Subject, cache: boolean): unknown {
  const batch = async (keys: readonly number[]): Promise<readonly number[]> => keys;
  const loader = new BatchLoader({ scheduler: never, batch, cache });
  for (let key = 0; key < KEYS; key += 1) void loader.load(key);
  return loader;
}
