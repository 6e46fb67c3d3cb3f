/** Generators of options and calls for `fixed-window-counter`. */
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

export const setups: fc.Arbitrary<Setup> = fc.oneof(
  { withCrossShrink: true },
  { arbitrary: fc.record({ limit: range(0, 6), windowMs: fc.constantFrom(10, 100) }), weight: 5 },
  { arbitrary: fc.record({ limit: range(0, 6), windowMs: range(1, 30) }), weight: 4 },
  {
    arbitrary: fc.record({
      limit: fc.constantFrom(1_000_000, 999_999),
      windowMs: fc.constantFrom(1_000_000_000, 1_000),
    }),
    weight: 1,
  },
);

/** Around the edges of this window and of the next two, and anywhere in 2.5 windows. */
const jumps: LimiterMoves<Setup>["jumps"] = fc.oneof(
  fc.record({ windows: range(0, 2), off: range(-1, 1) }).map(({ windows, off }) => {
    return ({ windowMs }: Setup, past: readonly number[]) => {
      const now = past.at(-1) ?? 0;
      return Math.max(now, now - (now % windowMs) + windows * windowMs + off);
    };
  }),
  range(1, 250).map((percent) => ({ windowMs }: Setup, past: readonly number[]) => {
    return (past.at(-1) ?? 0) + Math.floor((windowMs * percent) / 100);
  }),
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

const wideSetups = fc.record({ limit: awkward.count(1, 1e6), windowMs: awkward.timeMs(1, 1e9) });

/** Options of every magnitude, for swarm runs. */
export const wide = fc.oneof(
  limiterScripts({ setups: wideSetups, jumps, costs }, PLAIN),
  comebacks(wideSetups, ({ limit, windowMs }) => ({ spanMs: windowMs, costs: [limit] })),
);

const spend = (key: string, cost: number): LimiterCall => ({ at: 0, tryAcquire: [key, cost] });
const PADDING = "x".repeat(230);
/** Pairs with the same 32-bit hash, for a limiter that hashes only its long keys. */
const LONG_TWINS = [
  ...["Aa", "BB"].map((key) => PADDING + key),
  ...["Aa", "BB", "costarring", "liquid", "hetairas", "mentioner"].map((key) => key + PADDING),
];

export const stories: { setup: Setup; steps: LimiterCall[] }[] = [
  // Windows whose numbers are equal in their low bits.
  ...[8, 16, 31, 32].map((bits) => ({
    setup: { limit: 1, windowMs: 1 },
    steps: callsAt(5, 5 + 2 ** bits, 5 + 2 ** bits),
  })),
  // A small cost still fits, however often a larger one was denied.
  {
    setup: { limit: 3, windowMs: 1_000 },
    steps: [...Array.from({ length: 1_100 }, () => spend("a", 2)), spend("a", 1)],
  },
  { setup: { limit: 1, windowMs: 1_000 }, steps: LONG_TWINS.map((key) => spend(key, 1)) },
];
