/** Pools and scripts of calls for `weighted-round-robin`. */
import fc from "fast-check";
import { arg, call, scripts, withSweep } from "kata/harness";
import { backendId, backendLists, numberedIds } from "../pools/backend-ids.ts";

export type Entry = readonly [id: string, weight: number];
export interface Setup {
  /** What the constructor gets. */
  readonly backends?: readonly Entry[] | undefined;
}

const range = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });
const entries = (weights: Record<string, number>): Entry[] => Object.entries(weights);

/** Up to 10 backends: equal weights, many small ones beside a large one, anything up to 50. */
export const pools: fc.Arbitrary<Entry[]> = withSweep(
  fc
    .record({
      ids: backendLists(1, 10),
      weights: fc.oneof(
        fc.tuple(range(1, 50), range(1, 3)).map(([first, rest]) => [first, rest]),
        range(1, 50).map((all) => [all]),
        fc.array(fc.oneof(range(0, 6), range(0, 50)), { minLength: 1, maxLength: 10 }),
      ),
    })
    .map(({ ids, weights }) => ids.map((id, i): Entry => [id, weights[i] ?? weights.at(-1)!])),
  () => [
    entries({ a: 3, b: 2 }),
    entries({ a: 5, b: 1, c: 1 }),
    entries({ a: 2, b: 0, c: 1 }),
    entries({ a: 20, b: 1, c: 1, d: 1, e: 1, f: 1, g: 1 }),
    entries({ a: 1_000, b: 999, c: 1 }),
    numberedIds(300).map((id, i): Entry => [id, 1 + (i % 2)]),
  ],
);

const id = backendId(4);

export const mixed = scripts<Setup>({
  setup: {
    backends: [
      entries({ a: 2, b: 1 }),
      undefined,
      entries({ a: 1, b: 1, c: 0 }),
      entries({ a: 9, b: 1, c: 3 }),
    ],
  },
  writes: { set: [4, id, arg.integer(0, 1_000, [1, 2, 3, 0, 40])], remove: [2, id], pick: [6] },
  reads: { size: 1, picks: [2, [8, 3]] },
  // `set` may take O(n), so a larger pool would take too long to fill.
  maxSize: 300,
  stories: [
    // Equal weights become unequal, so plain rotation is no longer enough.
    {
      setup: { backends: entries({ a: 1, b: 1 }) },
      steps: [call("pick"), call("set", "a", 3), call("picks", 4)],
    },
  ],
});

/** In the story, a backend without weight leaves in the middle of a cycle. */
export const withNoOps = mixed.with({
  stories: [
    {
      setup: { backends: entries({ a: 1, b: 1, c: 0 }) },
      steps: [call("pick"), call("remove", "c"), call("picks", 3)],
    },
  ],
});

/** Most backends have no weight, and join and leave in the middle of a cycle. */
export const mostlyIdle = mixed.with({ writes: { set: [4, id, [0, 0, 2]] } });

export const oddInput = mixed.with({
  hostileKeys: true,
  setup: { backends: [undefined, [...entries({ a: 3, b: 1 }), ["a", 1]]] },
});
