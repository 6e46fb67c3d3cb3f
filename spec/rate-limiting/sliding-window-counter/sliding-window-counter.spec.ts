/** Properties of `sliding-window-counter`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { badOptions, defineSpec, equal, inSwarm } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/sliding-window-counter/stub.ts";
import { limiterFamily } from "../limiters/family.ts";
import { lastCalls, range } from "../limiters/inputs.ts";
import { decisionOf, limiterJudges, withinAlignedWindows } from "../limiters/judges.ts";
import { edges, everyWait, inexact, inputs, polledWindows, setups, wide } from "./inputs.ts";
import { type Setup, naive } from "./model.ts";

const nonzeroSetups = setups.filter(({ limit }) => limit >= 1);

defineSpec<typeof Stub>("sliding-window-counter", ({ SlidingWindowCounter }, check) => {
  const create = (
    setup: Setup,
    clock: Stub.Clock = new VirtualClock(),
  ): Stub.SlidingWindowCounter => new SlidingWindowCounter({ ...setup, clock });
  const judges = limiterJudges(create, naive, decisionOf);
  const { laws, likeNaive } = judges;
  const family = limiterFamily(check, judges, inputs);

  check.model(
    "matches-model",
    {
      claim: "every decision matches the weighted formula",
      rule: [1, 2, 3, 4, 6, 7],
      points: 28,
      runs: 150,
      examples: [{ setup: { limit: 2, windowMs: 8 }, steps: lastCalls }],
    },
    inSwarm(inputs.plain, wide),
    likeNaive,
  );

  family.check.edgeCases("edge-cases", { rule: [1, 2, 6, 7], points: 10 }, edges);
  family.check.retryAfterExact(
    "retry-after-exact",
    { rule: [4, 6], points: 15 },
    ({ limit }, cost) => cost > limit,
  );

  check.property(
    "no-double-burst",
    {
      claim: "after a full window, the limit comes back evenly over the next one",
      rule: [1, 2],
      points: 15,
      runs: 60,
    },
    fc.record({
      setup: nonzeroSetups.map(({ limit, windowMs }) => ({ limit: Math.min(limit, 10), windowMs })),
      spentPercent: range(0, 99),
      polledPercents: fc.array(range(0, 99), { minLength: 1, maxLength: 6 }),
    }),
    ({ setup: { limit, windowMs }, spentPercent, polledPercents }) => {
      const ask = laws.play({ limit, windowMs });
      const part = (percent: number): number => Math.floor((windowMs * percent) / 100);
      const spentAt = part(spentPercent);
      equal(
        ask({ at: spentAt, tryAcquire: ["a", limit] }).allowed,
        true,
        "the first call is allowed",
      );
      const sampledMs = polledPercents.map(part).sort((a, b) => a - b);
      let passed = 0;
      for (const intoMs of windowMs <= 30 ? Array(windowMs).keys() : sampledMs) {
        const at = windowMs + intoMs;
        while (passed <= limit && ask({ at, tryAcquire: ["a"] }).allowed) passed += 1;
        const what = `calls allowed from ${windowMs} to ${at} ms, after spending ${limit} at ${spentAt} ms`;
        equal(passed, Math.floor((limit * intoMs) / windowMs), what);
      }
    },
  );

  check.property(
    "never-over-aligned",
    { claim: "no key spends more than the limit in one aligned window", rule: [1, 2], points: 10 },
    inexact,
    withinAlignedWindows(laws),
  );

  check.property(
    "idle-forgets",
    {
      claim: "a key that sits out a whole window gets its full limit back",
      rule: 1,
      points: 5,
      runs: 40,
    },
    fc.record({
      setup: nonzeroSetups,
      usedWindows: range(1, 3),
      idleWindows: range(1, 3),
      others: fc.boolean(),
    }),
    ({ setup, usedWindows, idleWindows, others }) => {
      const { limit, windowMs } = setup;
      const ask = laws.play(setup);
      let at = 0;
      for (let i = 0; i < usedWindows; i += 1, at += windowMs) {
        ask({ at, tryAcquire: ["a", limit] });
      }
      for (let i = 0; i < idleWindows; i += 1, at += windowMs) {
        if (others) ask({ at, tryAcquire: ["b"] });
      }
      const what = `tryAcquire("a", ${limit}) at ${at} ms, idle since ${at - idleWindows * windowMs} ms`;
      const expected = { allowed: true, remaining: 0, retryAfterMs: 0 };
      equal(ask({ at, tryAcquire: ["a", limit] }), expected, what);
    },
  );

  family.check.onlyOwnSpendingCounts("denied-is-free-and-keys-independent", {
    rule: [2, 7],
    points: 5,
  });

  check.model(
    "exact-fractions",
    {
      claim: "no rounding error shows, whatever the length of a window",
      rule: 11,
      points: 3,
      runs: 60,
      once: everyWait,
      polish: true,
      examples: polledWindows,
    },
    inexact,
    likeNaive,
  );

  family.check.backwardClock("backward-clock", { rule: 5, points: 2 });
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
      ...badOptions("SlidingWindowCounter", ranges, (bad) => create({ ...valid, ...bad })),
      ...laws.badCosts(valid, 4),
    ],
  );
});
