/** Properties of `fixed-window-counter`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { badOptions, callsAt, defineSpec, equal, inSwarm } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/fixed-window-counter/stub.ts";
import { limiterFamily } from "../limiters/family.ts";
import { lastCalls } from "../limiters/inputs.ts";
import { decisionOf, limiterJudges, withinAlignedWindows } from "../limiters/judges.ts";
import { edges, inputs, setups, stories, wide } from "./inputs.ts";
import { type Setup, naive } from "./model.ts";

defineSpec<typeof Stub>("fixed-window-counter", ({ FixedWindowCounter }, check) => {
  const create = (setup: Setup, clock: Stub.Clock = new VirtualClock()): Stub.FixedWindowCounter =>
    new FixedWindowCounter({ ...setup, clock });
  const judges = limiterJudges(create, naive, decisionOf);
  const { laws, likeNaive } = judges;
  const family = limiterFamily(check, judges, inputs);

  check.model(
    "matches-model",
    {
      claim: "every decision matches a naive count per key and window",
      rule: [1, 2, 3, 4, 6, 7],
      points: 30,
      runs: 100,
      cases: {
        'two limiters with a limit of 1 take turns for the key "a"': () => {
          const pair = [1, 2].map(() => create({ limit: 1, windowMs: 100 }));
          for (const limiter of pair) limiter.tryAcquire("b");
          const allowed = [...pair, ...pair].map((limiter) => limiter.tryAcquire("a").allowed);
          equal(allowed, [true, true, false, false], "which of the four calls are allowed");
        },
      },
      once: [
        // In floating point, 49 * (1 / 49) is below 1.
        fc.constant({
          setup: { limit: 1, windowMs: 49 },
          steps: callsAt(48, 49, 49, 97, 98, 98, 196, 196),
        }),
        ...stories.map((story) => fc.constant(story)),
      ],
      examples: [
        {
          setup: { limit: 2, windowMs: 1_000 },
          steps: callsAt(999, 999, 999, 1_000, 1_000, 1_001),
        },
        { setup: { limit: 2, windowMs: 7 }, steps: lastCalls },
      ],
    },
    inSwarm(inputs.plain, wide),
    likeNaive,
  );

  family.check.edgeCases("edge-cases", { rule: [1, 2, 6, 7], points: 10 }, edges);

  check.property(
    "limit-per-window",
    { claim: "no key spends more than the limit in one window", rule: [1, 2], points: 15 },
    inputs.plain,
    withinAlignedWindows(laws),
  );

  check.property(
    "full-limit-each-window",
    {
      claim: "each window grants the full limit from its first millisecond, and only once",
      rule: [1, 2],
      points: 10,
      runs: 50,
    },
    fc.record({
      setup: setups.map(({ limit, windowMs }) => ({ limit: Math.min(limit, 6), windowMs })),
      windows: fc.array(fc.nat(2), { minLength: 1, maxLength: 6 }),
    }),
    ({ setup: { limit, windowMs }, windows }) => {
      const ask = laws.play({ limit, windowMs });
      let window = 0;
      for (const skipped of windows) {
        window += skipped;
        for (const [at, expected] of [
          [window * windowMs, limit],
          [(window + 1) * windowMs - 1, 0],
        ] as const) {
          let passed = 0;
          while (passed <= expected && ask({ at, tryAcquire: ["a"] }).allowed) passed += 1;
          equal(passed, expected, `calls allowed in a row at ${at} ms`);
        }
        window += 1;
      }
    },
  );

  family.check.retryAfterExact(
    "retry-after-exact",
    { rule: [4, 6], points: 15 },
    ({ limit }, cost) => cost > limit,
  );

  family.check.keysIndependent("keys-independent", { rule: 7, points: 5 });
  family.check.deniedIsFree("denied-is-free", { rule: 2, points: 5 });
  family.check.backwardClock("backward-clock", { rule: 5, points: 3 });
  family.check.oddKeys("odd-keys", { rule: 10, points: 2 });
  family.check.selfContainedCalls("self-contained-calls", { rule: [5, 10], points: 2 });

  const valid: Setup = { limit: 3, windowMs: 100 };
  const ranges = { limit: [0, 1e6], windowMs: [1, 1e9] } as const;
  check.throws(
    "bad-input",
    {
      claim: "a bad option or cost is a RangeError and changes nothing",
      rule: 8,
      points: 3,
      polish: true,
    },
    [
      ...badOptions("FixedWindowCounter", ranges, (bad) => create({ ...valid, ...bad })),
      ...laws.badCosts(valid, 4),
    ],
  );
});
