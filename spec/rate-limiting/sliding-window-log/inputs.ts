/** Generators of options and calls for `sliding-window-log`. */
import fc from "fast-check";
import { arg, awkward, callsAt, type LimiterMoves, limiterScripts } from "kata/harness";
import { comebacks, edgeScripts, limiterInputs, PLAIN, range } from "../limiters/inputs.ts";
import type { Setup } from "./model.ts";

const setupOf = (
  limit: fc.Arbitrary<number>,
  windowMs: fc.Arbitrary<number>,
): fc.Arbitrary<Setup> => fc.record({ limit, windowMs });

export const setups: fc.Arbitrary<Setup> = fc.oneof(
  { withCrossShrink: true },
  { arbitrary: setupOf(range(0, 8), fc.constantFrom(10, 100)), weight: 5 },
  { arbitrary: setupOf(range(0, 8), range(1, 30)), weight: 4 },
  {
    arbitrary: setupOf(fc.constantFrom(1e6, 999_999), fc.constantFrom(1e9, 1_000)),
    weight: 1,
  },
);

const byPercent = (from: number, to: number): LimiterMoves<Setup>["jumps"] =>
  range(from, to).map((percent) => ({ windowMs }: Setup, past: readonly number[]) => {
    return (past.at(-1) ?? 0) + Math.floor((windowMs * percent) / 100);
  });

/** Around the instant at which an earlier call leaves the window, and anywhere in 1.5 windows. */
const jumps: LimiterMoves<Setup>["jumps"] = fc.oneof(
  fc.record({ which: fc.nat(24), off: range(-1, 1) }).map(({ which, off }) => {
    return ({ windowMs }: Setup, past: readonly number[]) => {
      const from = past[past.length - 1 - (which % past.length)] ?? 0;
      return Math.max(past.at(-1) ?? 0, from + windowMs + off);
    };
  }),
  byPercent(1, 60),
  byPercent(60, 150),
);

const costs: LimiterMoves<Setup>["costs"] = fc.oneof(
  fc.constant(() => undefined),
  range(1, 4).map((cost) => () => cost),
  range(1, 100).map((percent) => (setup: Setup) => Math.ceil((setup.limit * percent) / 100) || 1),
  fc.constant(({ limit }: Setup) => limit + 1),
);

export const inputs = limiterInputs({ setups, jumps, costs }, { limit: 1, windowMs: 1_000 });

export const edges = edgeScripts<Setup>({
  limit: arg.integer(0, 1e6, [3, 2]),
  windowMs: arg.integer(1, 1e9, [8, 10]),
});

/** Fills a log of 300 entries, replaces them all, then asks for a cost that needs most to expire. */
export const longLog = fc.constant({
  setup: { limit: 300, windowMs: 320 },
  steps: [...callsAt(...Array(700).keys()), { at: 700, tryAcquire: ["a", 280] as const }],
});

const wideSetups = fc.record({ limit: awkward.count(1, 1e6), windowMs: awkward.timeMs(1, 1e9) });

/** Options of every magnitude, for swarm runs. */
export const wide = fc.oneof(
  limiterScripts({ setups: wideSetups, jumps, costs }, PLAIN),
  comebacks(wideSetups, ({ limit, windowMs }) => ({ spanMs: windowMs, costs: [limit] })),
);
