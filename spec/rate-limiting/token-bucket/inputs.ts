/** Generators of options and calls for `token-bucket`. */
import fc from "fast-check";
import { arg, awkward, type LimiterCall, type LimiterMoves, limiterScripts } from "kata/harness";
import {
  comebacks,
  edgeScripts,
  limiterInputs,
  PLAIN,
  range,
  type Spending,
} from "../limiters/inputs.ts";
import type { Setup } from "./model.ts";

const setupOf = (
  capacity: fc.Arbitrary<number>,
  refillTokens: fc.Arbitrary<number>,
  periodsMs: number[],
): fc.Arbitrary<Setup> =>
  fc.record({ capacity, refillTokens, refillMs: fc.constantFrom(...periodsMs) });

/** Powers of two: floating point is exact both in tokens per ms and in ms per token. */
const dyadic = setupOf(
  range(0, 10),
  fc.constantFrom(1, 2, 4, 8, 16, 0),
  [1, 2, 4, 8, 16, 64, 1_024],
);
const fractional = setupOf(range(0, 10), range(1, 20), [3, 7, 10, 1_000]);
const slow = setupOf(range(1, 10), range(1, 20), [999_999_937]);
const large = setupOf(range(1, 1_000_000), range(1, 1_000_000), [1_000, 1_000_000_000]);

/** Buckets that cannot overflow within 1 ms of being drained. */
export const roomySetups = fc.oneof(dyadic, fractional).map((setup): Setup => {
  const needed = Math.ceil((setup.refillMs - 1 + setup.refillTokens) / setup.refillMs);
  return { ...setup, capacity: Math.max(setup.capacity, needed + 1) };
});

const nearArrival = fc.tuple(range(1, 10), range(-1, 1)).map(([tokens, offMs]) => {
  return ({ refillTokens, refillMs }: Setup, past: readonly number[]) =>
    past.at(-1)! + Math.ceil((tokens * refillMs) / Math.max(1, refillTokens)) + offMs;
});
const longPause = range(0, 1e12).map(
  (ms) => (_: Setup, past: readonly number[]) => past.at(-1)! + ms,
);
const jumps: LimiterMoves<Setup>["jumps"] = fc.oneof(
  { arbitrary: nearArrival, weight: 2 },
  { arbitrary: longPause, weight: 1 },
);

const costs: LimiterMoves<Setup>["costs"] = fc.oneof(
  { arbitrary: range(1, 5).map((cost) => () => cost), weight: 2 },
  range(1, 100).map(
    (percent) => (setup: Setup) => Math.ceil((setup.capacity * percent) / 100) || 1,
  ),
  fc.constant(({ capacity }: Setup) => capacity + 1),
);

/** Awkward rates. After some calls, the key asks for a full bucket every millisecond for a while. */
export const pollingScripts = fc
  .tuple(
    limiterScripts({ setups: fc.oneof(fractional, slow, large), jumps, costs }, PLAIN),
    fc.array(fc.nat(30), { maxLength: 12, size: "max" }),
  )
  .map(([{ setup, steps }, pollsMs]) => {
    let shiftMs = 0;
    const withPolls = steps.flatMap(({ at, tryAcquire }, index) => {
      const calls: LimiterCall[] = [{ at: at + shiftMs, tryAcquire }];
      for (let i = 0; i < (pollsMs[index] ?? 0); i += 1) {
        shiftMs += 1;
        calls.push({ at: at + shiftMs, tryAcquire: [tryAcquire[0], setup.capacity || 1] });
      }
      return calls;
    });
    return { setup, steps: withPolls };
  });

export const inputs = limiterInputs(
  { setups: dyadic, jumps, costs },
  { capacity: 1, refillTokens: 1, refillMs: 1_024 },
);

export const edges = edgeScripts<Setup>({
  capacity: arg.integer(0, 1e6, [3, 2]),
  refillTokens: arg.oneOf([1, 2], [0, 1_024]),
  refillMs: arg.oneOf([4, 16], [1, 2 ** 24]),
});

const wideSetups = setupOf(awkward.count(1, 1e6), fc.constantFrom(1, 2, 4, 16), [
  2,
  32,
  2 ** 12,
  2 ** 20,
  2 ** 28,
]);

/** Options of every magnitude, for swarm runs. */
export const wide = fc.oneof(
  limiterScripts({ setups: wideSetups, jumps, costs }, PLAIN),
  comebacks(wideSetups, emptying),
);

/** A key comes back at least 1 ms early. At these rates, no rounding error makes up for that. */
export const earlyComebacks = comebacks(
  setupOf(fc.oneof(range(1, 10), range(1, 200)), range(1, 9), [10, 3, 7, 49, 100, 60_000]),
  emptying,
);

function emptying({ capacity, refillTokens, refillMs }: Setup): Spending {
  return { spanMs: (capacity * refillMs) / refillTokens, costs: [capacity] };
}
