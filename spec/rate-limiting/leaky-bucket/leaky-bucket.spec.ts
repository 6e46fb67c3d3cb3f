/** Properties of `leaky-bucket`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { badOptions, callsAt, defineSpec, equal, inSwarm, stringify, within } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/leaky-bucket/stub.ts";
import { limiterFamily } from "../limiters/family.ts";
import { lastCalls, range } from "../limiters/inputs.ts";
import { decisionOf, limiterJudges } from "../limiters/judges.ts";
import { longQueueCases } from "./cases.ts";
import { edges, inputs, longQueue, quietQueue, wide } from "./inputs.ts";
import { type Setup, naive } from "./model.ts";

defineSpec<typeof Stub>("leaky-bucket", ({ LeakyBucket }, check) => {
  const create = (setup: Setup, clock: Stub.Clock = new VirtualClock()): Stub.LeakyBucket =>
    new LeakyBucket({ ...setup, clock });
  const judges = limiterJudges(create, naive, (answer) => ({
    ...decisionOf(answer),
    delayMs: answer.delayMs,
  }));
  const { laws, likeNaive } = judges;
  const family = limiterFamily(check, judges, inputs);

  check.model(
    "matches-queue-model",
    {
      claim: "every decision matches an explicit queue of departures",
      rule: [1, 2, 3, 4, 5],
      points: 30,
      runs: 100,
      examples: [
        { setup: { queue: 2, intervalMs: 100 }, steps: callsAt(0, 0, 0, 0, 99, 100, 1_000) },
        { setup: { queue: 2, intervalMs: 7 }, steps: lastCalls },
      ],
      once: [longQueue, quietQueue],
    },
    inSwarm(inputs.plain, wide),
    likeNaive,
  );

  family.check.edgeCases("edge-cases", { rule: [1, 2, 3, 7], points: 10 }, edges);

  check.property(
    "even-departures",
    {
      claim: "a key's requests depart at least intervalMs apart",
      rule: 1,
      points: 15,
      runs: 100,
      once: [quietQueue],
    },
    inputs.plain,
    (script) => {
      const { intervalMs } = script.setup;
      const last = new Map<string, number>();
      for (const { key, atMs, answer } of laws.passed(script)) {
        const before = last.get(key) ?? -Infinity;
        const departsMs = atMs + answer.delayMs;
        const what = `the departure for ${stringify(key)} arriving at ${atMs} ms, after one at ${before} ms`;
        within(departsMs, Math.max(atMs, before + intervalMs), Infinity, what);
        last.set(key, departsMs);
      }
    },
  );

  check.property(
    "bounded-delay",
    {
      claim: "an idle key never waits, and no request waits longer than queue * intervalMs",
      rule: [1, 2],
      points: 10,
      runs: 100,
      cases: longQueueCases({ LeakyBucket }),
    },
    inputs.plain,
    (script) => {
      const { queue, intervalMs } = script.setup;
      const last = new Map<string, number>();
      for (const { key, atMs, answer } of laws.passed(script)) {
        const idle = atMs >= (last.get(key) ?? -Infinity) + intervalMs;
        const what = `delayMs for ${stringify(key)} at ${atMs} ms`;
        within(answer.delayMs, 0, idle ? 0 : queue * intervalMs, what);
        last.set(key, atMs + answer.delayMs);
      }
    },
  );

  check.property(
    "work-conserving",
    {
      claim: "under constant load, a request departs exactly every intervalMs",
      rule: [1, 2, 3],
      points: 10,
      runs: 40,
    },
    fc.record({
      queue: range(0, 5),
      intervalMs: range(1, 40),
      startMs: range(0, 100),
      perMs: range(1, 3),
      lastMs: range(0, 150),
    }),
    ({ queue, intervalMs, startMs, perMs, lastMs }) => {
      const ask = laws.play({ queue, intervalMs });
      const departures: number[] = [];
      for (let at = startMs; at <= startMs + lastMs; at += 1) {
        for (let i = 0; i < perMs; i += 1) {
          const { allowed, delayMs } = ask({ at, tryAcquire: ["a"] });
          if (allowed) departures.push(at + delayMs);
        }
      }
      const flood = `"a" calls ${perMs} times per ms from ${startMs} to ${startMs + lastMs}`;
      const inTime = departures.filter((departsMs) => departsMs <= startMs + lastMs);
      const count = Math.floor(lastMs / intervalMs) + 1;
      const expected = Array.from({ length: count }, (_, i) => startMs + i * intervalMs);
      equal(inTime, expected, `departures while ${flood}`);
    },
  );

  family.check.retryAfterExact("retry-after-exact", { rule: 5, points: 10 }, () => false);

  family.check.onlyOwnSpendingCounts("denied-is-free-and-keys-independent", {
    rule: [2, 7],
    points: 5,
    runs: 30,
  });
  family.check.backwardClock("backward-clock", { rule: 6, points: 3 });
  family.check.oddKeys("odd-keys", { rule: 10, points: 2 });
  family.check.selfContainedCalls("self-contained-calls", { rule: [6, 10], points: 2 });

  const valid: Setup = { queue: 3, intervalMs: 100 };
  const ranges = { queue: [0, 1e6], intervalMs: [1, 1e9] } as const;
  check.throws(
    "bad-input",
    { claim: "a bad option is a RangeError", rule: 8, points: 3, polish: true },
    badOptions("LeakyBucket", ranges, (bad) => create({ ...valid, ...bad })),
  );
});
