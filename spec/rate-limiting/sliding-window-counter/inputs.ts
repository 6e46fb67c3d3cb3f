/** Generators of options and calls for `sliding-window-counter`. */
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
  limit: fc.Arbitrary<number>,
  windowMs: fc.Arbitrary<number>,
): fc.Arbitrary<Setup> => fc.record({ limit, windowMs });

/** Windows are powers of two, so that weights are exact in floating point too. */
export const setups: fc.Arbitrary<Setup> = fc.oneof(
  { withCrossShrink: true },
  { arbitrary: setupOf(range(0, 10), fc.constantFrom(8, 16, 4, 2, 1, 128, 1_024)), weight: 6 },
  { arbitrary: setupOf(fc.constantFrom(1_000_000, 999_983), fc.constant(2 ** 29)), weight: 1 },
);

const awkwardSetups: fc.Arbitrary<Setup> = fc.oneof(
  { withCrossShrink: true },
  { arbitrary: setupOf(range(0, 10), fc.constantFrom(10, 100, 3, 7, 1)), weight: 5 },
  { arbitrary: setupOf(range(0, 10), range(1, 1_000)), weight: 3 },
  // Here count * (1 - e / windowMs) should be an integer, but is not in floating point.
  { arbitrary: setupOf(fc.constantFrom(7, 9, 10), fc.constantFrom(7, 3, 10, 30)), weight: 4 },
  {
    arbitrary: setupOf(
      fc.constantFrom(1_000_000, 999_983),
      fc.constantFrom(1_000_000_000, 999_999_937),
    ),
    weight: 2,
  },
);

/** Near a boundary, or near a moment when a full previous window frees one more unit. */
const nearEdge = fc
  .record({ windows: range(0, 3), ones: range(0, 10), off: range(-1, 1) })
  .map(({ windows, ones, off }) => ({ limit, windowMs }: Setup, past: readonly number[]) => {
    const now = past.at(-1) ?? 0;
    const start = now - (now % windowMs) + windows * windowMs;
    return Math.max(now, start + Math.ceil((ones * windowMs) / Math.max(1, limit)) + off);
  });
const jumps: LimiterMoves<Setup>["jumps"] = fc.oneof(
  nearEdge,
  range(1, 250).map((percent) => ({ windowMs }: Setup, past: readonly number[]) => {
    return (past.at(-1) ?? 0) + Math.floor((windowMs * percent) / 100);
  }),
);

const costs: LimiterMoves<Setup>["costs"] = fc.oneof(
  fc.constant(() => undefined),
  range(1, 5).map((cost) => () => cost),
  range(1, 100).map((percent) => (setup: Setup) => Math.ceil((setup.limit * percent) / 100) || 1),
  fc.constant(({ limit }: Setup) => limit || 1),
  fc.constant(({ limit }: Setup) => limit + 1),
);

export const inputs = limiterInputs({ setups, jumps, costs }, { limit: 1, windowMs: 1_024 });
export const inexact = limiterScripts({ setups: awkwardSetups, jumps, costs }, PLAIN);

/** After a full window, a call in each millisecond meets every weight. */
export const polledWindows = [7, 9, 10].flatMap((limit) =>
  [3, 7, 10, 30].map((windowMs) => {
    const spend: LimiterCall = { at: 0, tryAcquire: ["a", limit] };
    return {
      setup: { limit, windowMs },
      steps: [spend, ...callsAt(...Array(2 * windowMs).keys())],
    };
  }),
);

export const edges = edgeScripts<Setup>({
  limit: arg.integer(0, 1e6, [3, 2]),
  windowMs: arg.oneOf([8, 4], [1, 2 ** 29]),
});

const wideSetups = setupOf(
  awkward.count(1, 1e6),
  range(0, 29).map((bits) => 2 ** bits),
);

/** Options of every magnitude, for swarm runs. */
export const wide = fc.oneof(
  limiterScripts({ setups: wideSetups, jumps, costs }, PLAIN),
  comebacks(wideSetups, ({ limit, windowMs }) => ({ spanMs: 2 * windowMs, costs: [limit] })),
);

/** After a full window, every cost has its own wait. `49 * (64 / 98)` is not 32, nor `0.29 * 100` 29. */
export const everyWait = [
  { limit: 98, windowMs: 64 },
  { limit: 100, windowMs: 100 },
].map((setup) => {
  const everyCostAt = (at: number): LimiterCall[] =>
    Array.from({ length: setup.limit }, (_, i) => ({ at, tryAcquire: ["a", setup.limit - i] }));
  return fc.constant({ setup, steps: [0, setup.windowMs].flatMap(everyCostAt) });
});
