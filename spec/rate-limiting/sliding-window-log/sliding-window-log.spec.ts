/** Properties of `sliding-window-log`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { badOptions, callsAt, defineSpec, equal, inSwarm, stringify, within } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/sliding-window-log/stub.ts";
import { limiterFamily } from "../limiters/family.ts";
import { lastCalls } from "../limiters/inputs.ts";
import { decisionOf, limiterJudges } from "../limiters/judges.ts";
import { longLogCases } from "./cases.ts";
import { edges, inputs, longLog, setups, wide } from "./inputs.ts";
import { type Setup, naive } from "./model.ts";

defineSpec<typeof Stub>("sliding-window-log", ({ SlidingWindowLog }, check) => {
  const create = (setup: Setup, clock: Stub.Clock = new VirtualClock()): Stub.SlidingWindowLog =>
    new SlidingWindowLog({ ...setup, clock });
  const judges = limiterJudges(create, naive, decisionOf);
  const { laws, likeNaive } = judges;
  const family = limiterFamily(check, judges, inputs);

  check.model(
    "matches-model",
    {
      claim: "every decision matches a naive log of all allowed calls",
      rule: [1, 2, 3, 4, 6, 7],
      points: 30,
      runs: 100,
      examples: [
        {
          setup: { limit: 3, windowMs: 100 },
          steps: [...callsAt(0, 10, 20, 30, 99, 100, 105, 110), { at: 111, tryAcquire: ["a", 2] }],
        },
        { setup: { limit: 2, windowMs: 7 }, steps: lastCalls },
      ],
      once: [longLog],
    },
    inSwarm(inputs.plain, wide),
    likeNaive,
  );

  family.check.edgeCases("edge-cases", { rule: [1, 2, 6, 7], points: 10 }, edges);

  check.property(
    "never-over-any-window",
    {
      claim: "no key spends more than the limit in any span of windowMs",
      rule: [1, 2],
      points: 15,
      runs: 100,
    },
    inputs.plain,
    (script) => {
      const { limit, windowMs } = script.setup;
      const passed = laws.passed(script);
      for (const [index, { key, atMs }] of passed.entries()) {
        const last = passed.slice(0, index + 1).filter((each) => each.key === key);
        const inside = last.filter((each) => atMs - each.atMs < windowMs);
        const spent = inside.reduce((sum, { cost }) => sum + cost, 0);
        const from = Math.max(0, atMs - windowMs + 1);
        const what = `the total cost allowed for ${stringify(key)} from ${from} ms to ${atMs} ms`;
        within(spent, 0, limit, what);
      }
    },
  );

  family.check.retryAfterExact(
    "retry-after-exact",
    {
      rule: [4, 6],
      points: 15,
      examples: [
        // The middle entry decides the wait.
        {
          setup: { limit: 4, windowMs: 100 },
          steps: [...callsAt(0, 10, 20), { at: 30, tryAcquire: ["a", 3] }],
        },
      ],
    },
    ({ limit }, cost) => cost > limit,
  );

  check.property(
    "boundary",
    {
      claim: "an entry expires after exactly windowMs, whatever other keys do",
      rule: [1, 7],
      points: 10,
      cases: longLogCases({ SlidingWindowLog }),
    },
    fc.record({
      windowMs: setups.map((setup) => setup.windowMs),
      gaps: fc.array(fc.nat(5), { minLength: 1, maxLength: 6 }),
      otherCalls: fc.nat(8),
    }),
    ({ windowMs, gaps, otherCalls }) => {
      let endMs = 0;
      const times = gaps.map((gap) => (endMs = Math.min(endMs + gap, windowMs - 1)));
      const ask = laws.play({ limit: times.length, windowMs });
      const others = Array.from({ length: 2 * otherCalls }, (_, i) =>
        Math.floor(((i + 1) * windowMs) / otherCalls),
      );
      const when = otherCalls === 0 ? "" : `, while "b" calls at ${others.join(", ")} ms`;
      const expectAllowed = (at: number, expected: boolean): void => {
        while (others[0] !== undefined && others[0] <= at) {
          ask({ at: others.shift() ?? at, tryAcquire: ["b"] });
        }
        const what = `tryAcquire("a") at ${at} ms, after ${times.length} passed at ${times.join(", ")} ms`;
        equal(ask({ at, tryAcquire: ["a"] }).allowed, expected, what + when);
      };
      for (const at of times) expectAllowed(at, true);
      for (const [index, at] of times.entries()) {
        // Entries from the same millisecond expire together.
        if (at !== times[index - 1]) expectAllowed(at + windowMs - 1, false);
        expectAllowed(at + windowMs, true);
      }
    },
  );

  family.check.deniedIsFree("denied-is-free", { rule: 2, points: 5 });
  family.check.keysIndependent("keys-independent", { rule: 7, points: 5 });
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
      ...badOptions("SlidingWindowLog", ranges, (bad) => create({ ...valid, ...bad })),
      ...laws.badCosts(valid, 4),
    ],
  );
});
