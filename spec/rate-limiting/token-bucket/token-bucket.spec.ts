/** Properties of `token-bucket`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { badOptions, callsAt, defineSpec, inSwarm, stringify, within } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/token-bucket/stub.ts";
import { limiterFamily } from "../limiters/family.ts";
import { lastCalls, range } from "../limiters/inputs.ts";
import { decisionOf, limiterJudges } from "../limiters/judges.ts";
import { earlyComebacks, edges, inputs, pollingScripts, roomySetups, wide } from "./inputs.ts";
import { type Setup, naive } from "./model.ts";

defineSpec<typeof Stub>("token-bucket", ({ TokenBucket }, check) => {
  const create = (setup: Setup, clock: Stub.Clock = new VirtualClock()): Stub.TokenBucket =>
    new TokenBucket({ ...setup, clock });
  const judges = limiterJudges(create, naive, decisionOf);
  const { laws, likeNaive } = judges;
  const family = limiterFamily(check, judges, inputs);

  check.model(
    "matches-model-dyadic",
    {
      claim: "every decision matches a naive bucket, at rates that need no rounding",
      rule: [1, 2, 3, 4, 7, 8],
      points: 31,
      runs: 150,
    },
    inSwarm(inputs.plain, wide),
    likeNaive,
  );

  family.check.edgeCases("edge-cases", { rule: [1, 2, 7, 8], points: 10 }, edges);

  check.property(
    "burst-plus-rate",
    {
      claim: "in any interval, a key takes at most the capacity plus the refill",
      rule: [1, 2],
      points: 15,
      runs: 100,
      swarmRuns: 60,
      examples: [
        // The double burst that a fixed window allows.
        {
          setup: { capacity: 2, refillTokens: 2, refillMs: 256 },
          steps: callsAt(0, 255, 255, 256, 256),
        },
      ],
    },
    inSwarm(inputs.plain, earlyComebacks),
    (script) => {
      const { capacity, refillTokens, refillMs } = script.setup;
      const passed = laws.passed(script);
      for (const [first, from] of passed.entries()) {
        const what = `tokens that ${stringify(from.key)} took from ${from.atMs} ms`;
        let taken = 0;
        for (const { cost, atMs } of passed.slice(first).filter(({ key }) => key === from.key)) {
          taken += cost;
          const refilled = Math.floor(((atMs - from.atMs) * refillTokens) / refillMs);
          within(taken, 0, capacity + refilled, `${what} to ${atMs} ms`);
        }
      }
    },
  );

  check.property(
    "no-waste",
    {
      claim: "a caller that drains the bucket every millisecond gets every token",
      rule: 1,
      points: 10,
      runs: 50,
    },
    fc.record({ setup: roomySetups, lastMs: range(0, 200) }),
    ({ setup, lastMs }) => {
      const ask = laws.play(setup);
      let taken = 0;
      for (let at = 0; at <= lastMs; at += 1) {
        const due = setup.capacity + Math.floor((at * setup.refillTokens) / setup.refillMs);
        while (taken <= due + 1 && ask({ at, tryAcquire: ["a"] }).allowed) taken += 1;
        // A rounding error, which is polish, may move one token to another millisecond.
        within(taken, due - 1, due + 1, `tokens taken after ${at} ms`);
      }
    },
  );

  family.check.retryAfterExact(
    "retry-after-exact",
    {
      rule: 4,
      points: 15,
      // Half a millisecond is missing.
      examples: [{ setup: { capacity: 1, refillTokens: 2, refillMs: 1 }, steps: callsAt(0, 0) }],
    },
    ({ capacity, refillTokens }, cost) => cost > capacity || refillTokens === 0,
  );

  family.check.onlyOwnSpendingCounts("denied-is-free-and-keys-independent", {
    rule: [2, 8],
    points: 5,
  });

  check.model(
    "exact-fractions",
    {
      claim: "decisions are exact at any rate, however often a key calls",
      rule: 5,
      points: 5,
      polish: true,
      runs: 60,
      examples: [
        {
          setup: { capacity: 3, refillTokens: 1, refillMs: 100 },
          steps: callsAt(0, 0, 0, 0, 50, 100, 250, 300, 10_000),
        },
        { setup: { capacity: 2, refillTokens: 11, refillMs: 77 }, steps: lastCalls },
        // An epsilon must not make up for a billionth of a token, or a millionth of a millisecond.
        { setup: { capacity: 1, refillTokens: 1, refillMs: 1e9 }, steps: callsAt(0, 1e9 - 1, 1e9) },
        {
          setup: { capacity: 1, refillTokens: 1e6, refillMs: 9_000_001 },
          steps: callsAt(0, 0, 9, 10),
        },
      ],
    },
    pollingScripts,
    likeNaive,
  );

  family.check.backwardClock("backward-clock", { rule: 6, points: 2 });
  family.check.oddKeys("odd-keys", { rule: 11, points: 2 });
  family.check.selfContainedCalls("self-contained-calls", { rule: [6, 11], points: 2 });

  const valid: Setup = { capacity: 3, refillTokens: 1, refillMs: 100 };
  const ranges = { capacity: [0, 1e6], refillTokens: [0, 1e6], refillMs: [1, 1e9] } as const;
  check.throws(
    "bad-input",
    {
      claim: "a bad option or cost is a RangeError and changes nothing",
      rule: 9,
      points: 3,
      polish: true,
    },
    [
      ...badOptions("TokenBucket", ranges, (bad) => create({ ...valid, ...bad })),
      ...laws.badCosts(valid, 4),
    ],
  );
});
