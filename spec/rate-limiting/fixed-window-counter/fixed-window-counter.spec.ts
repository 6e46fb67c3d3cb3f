/** Properties of `fixed-window-counter`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { badOptions, callsAt, defineSpec, equal } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/fixed-window-counter/stub.ts";
import { lastCalls } from "../limiters/inputs.ts";
import { decisionOf, limiterJudges, withinAlignedWindows } from "../limiters/judges.ts";
import { edges, inputs, setups } from "./inputs.ts";
import { type Setup, naive } from "./model.ts";

defineSpec<typeof Stub>("fixed-window-counter", ({ FixedWindowCounter }, check) => {
  const create = (setup: Setup, clock: Stub.Clock = new VirtualClock()): Stub.FixedWindowCounter =>
    new FixedWindowCounter({ ...setup, clock });
  const { laws, likeNaive, keysAreIndependent } = limiterJudges(create, naive, decisionOf);

  check.model(
    "matches-model",
    {
      claim: "every decision matches a naive count per key and window",
      rule: [1, 2, 3, 4, 6, 7],
      points: 30,
      runs: 100,
      examples: [
        {
          setup: { limit: 2, windowMs: 1_000 },
          steps: callsAt(999, 999, 999, 1_000, 1_000, 1_001),
        },
        { setup: { limit: 2, windowMs: 7 }, steps: lastCalls },
      ],
    },
    inputs.plain,
    likeNaive,
  );

  check.model(
    "edge-cases",
    {
      claim: "decisions stay right at the ends of every range, and after months",
      rule: [1, 2, 6, 7],
      points: 10,
      runs: 20,
    },
    edges,
    likeNaive,
  );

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

  check.property(
    "retry-after-exact",
    {
      claim: "a denied call is allowed after retryAfterMs, and not 1 ms sooner",
      rule: [4, 6],
      points: 15,
      runs: 100,
    },
    inputs.short,
    laws.retryAfterExact(({ limit }, cost) => cost > limit),
  );

  check.property(
    "keys-independent",
    {
      claim: "calls for other keys change no decision",
      rule: 7,
      points: 5,
      runs: 60,
      examples: inputs.examples.crowded,
    },
    inputs.crowded,
    keysAreIndependent,
  );

  check.property(
    "denied-is-free",
    { claim: "leaving out denied calls changes no other decision", rule: 2, points: 5, runs: 50 },
    inputs.plain,
    laws.deniedIsFree,
  );

  check.model(
    "backward-clock",
    {
      claim: "a clock that steps back stands still, for all keys",
      rule: 5,
      points: 3,
      runs: 40,
      polish: true,
      examples: inputs.examples.backward,
    },
    inputs.backward,
    likeNaive,
  );

  check.model(
    "odd-keys",
    {
      claim: "keys are told apart, whatever their names",
      rule: 10,
      points: 2,
      runs: 10,
      polish: true,
      examples: inputs.examples.oddKeys,
    },
    inputs.oddKeys,
    likeNaive,
  );

  check.property(
    "self-contained-calls",
    {
      claim: "a call reads the clock once, and its decision never changes",
      rule: [5, 10],
      points: 2,
      runs: 30,
      polish: true,
    },
    inputs.crowded,
    laws.keysAreIndependent,
  );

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
