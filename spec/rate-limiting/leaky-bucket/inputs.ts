/** Generators of options and calls for `leaky-bucket`. */
import fc from "fast-check";
import {
  arg,
  awkward,
  callsAt,
  type LimiterCall,
  type LimiterMoves,
  limiterScripts,
} from "kata/harness";
import { comebacks, edgeScripts, limiterInputs, PLAIN, range } from "../limiters/inputs.ts";
import type { Setup } from "./model.ts";

const setupOf = (
  queue: fc.Arbitrary<number>,
  intervalMs: fc.Arbitrary<number>,
): fc.Arbitrary<Setup> => fc.record({ queue, intervalMs });

const setups: fc.Arbitrary<Setup> = fc.oneof(
  { withCrossShrink: true },
  { arbitrary: setupOf(range(0, 4), fc.constantFrom(10, 3, 1, 7)), weight: 5 },
  { arbitrary: setupOf(range(0, 4), range(1, 50)), weight: 4 },
  {
    arbitrary: setupOf(
      fc.constantFrom(2, 1_000_000, 999_983),
      fc.constantFrom(1_000_000_000, 999_999_937),
    ),
    weight: 1,
  },
);

/** Some intervals after an earlier call, and anywhere in two intervals. */
const jumps: LimiterMoves<Setup>["jumps"] = fc.oneof(
  fc
    .record({ which: fc.nat(24), intervals: range(0, 5), off: range(-1, 1) })
    .map(({ which, intervals, off }) => ({ intervalMs }: Setup, past: readonly number[]) => {
      const from = past[past.length - 1 - (which % past.length)] ?? 0;
      return Math.max(past.at(-1) ?? 0, from + intervals * intervalMs + off);
    }),
  range(1, 200).map((percent) => ({ intervalMs }: Setup, past: readonly number[]) => {
    return (past.at(-1) ?? 0) + Math.floor((intervalMs * percent) / 100);
  }),
);

export const inputs = limiterInputs({ setups, jumps }, { queue: 0, intervalMs: 1_000 });

export const edges = edgeScripts<Setup>(
  { queue: arg.integer(0, 1e6, [2, 3]), intervalMs: arg.integer(1, 1e9, [8, 3]) },
  { hasCost: false },
);

/** Fills a queue of 300, then keeps it full while requests depart. */
export const longQueue = fc.constant({
  setup: { queue: 300, intervalMs: 5 },
  steps: callsAt(...Array(500).keys()),
});

/** The requests of "a" still wait while only "b" calls. */
export const quietQueue = fc.constant({
  setup: { queue: 4, intervalMs: 10 },
  steps: [
    ...callsAt(0, 0, 0, 0, 0),
    ...[10, 20, 30].map((at): LimiterCall => ({ at, tryAcquire: ["b"] })),
    ...callsAt(30),
  ],
});

const wideSetups = setupOf(range(0, 7), fc.oneof(awkward.timeMs(1, 1e9), range(1, 1e9)));

/** Options of every magnitude, for swarm runs. */
export const wide = fc.oneof(
  limiterScripts({ setups: wideSetups, jumps }, PLAIN),
  comebacks(wideSetups, ({ queue, intervalMs }) => ({
    spanMs: (queue + 1) * intervalMs,
    costs: Array<undefined>(queue + 1).fill(undefined),
  })),
);
