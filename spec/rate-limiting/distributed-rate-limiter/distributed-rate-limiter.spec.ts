/**
 * Judges `distributed-rate-limiter`. Rules are those of
 * katas/rate-limiting/distributed-rate-limiter/README.md.
 */
import fc from "fast-check";
import { badOptions, call, defineSpec, notIntegersIn } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/distributed-rate-limiter/stub.ts";
import {
  playOut,
  type Answered,
  type PlannedRequest,
  type Scenario,
  type Setup,
} from "./driver.ts";
import { alike, fates, oddKeys, scenarios, similarKeys } from "./inputs.ts";
import {
  judgeAnswers,
  judgeLimit,
  judgeOutages,
  judgeStoreCalls,
  judgeTtls,
  judgeUnchanged,
} from "./judges.ts";

type Judge = (all: readonly Answered[], setup: Setup) => void;

const setup = { limit: 5, windowMs: 100, onStoreError: "deny" } as const;
const rest: PlannedRequest = { node: 0, key: "a", cost: "rest" };
/** `count` requests of cost 1 at once, on two nodes, then one for all that is left. */
const atOnce = (count: number): Scenario => ({
  setup,
  bursts: [
    { requests: Array.from({ length: count }, (_, i) => ({ node: i % 2, key: "a", cost: 1 })) },
    { requests: [rest] },
  ],
});
const oneByOne = (...costs: number[]): Scenario => ({
  setup,
  bursts: costs.map((cost) => ({ requests: [{ node: 0, key: "a", cost }] })),
});

defineSpec<typeof Stub>("distributed-rate-limiter", (subject, check) => {
  const judgedBy =
    (...judges: Judge[]) =>
    async (scenario: Scenario): Promise<void> => {
      await playOut(subject, scenario, (all) => {
        for (const judge of judges) judge(all, scenario.setup);
      });
    };

  check.property(
    "never-over-limit",
    {
      claim: "all nodes together never allow more than the limit in a window",
      rule: [1, 2],
      points: 28,
      runs: 100,
      examples: [atOnce(10)],
    },
    scenarios({ nodes: 3, size: 6, fates: fates({ slow: 2, stalls: 1, fails: 1 }) }),
    judgedBy(judgeLimit),
  );

  check.property(
    "no-lost-capacity",
    {
      claim: "after a burst settles, all capacity that was not granted is still available",
      rule: [3, 5],
      points: 18,
      runs: 100,
      examples: [atOnce(10), oneByOne(3, 4, 2)],
    },
    scenarios({ nodes: 3, bursts: 2, takesRest: "last", fates: fates({ slow: 4 }) }),
    judgedBy(judgeAnswers),
  );

  check.property(
    "no-spurious-denial",
    {
      claim: "concurrent requests that fit the limit together are all allowed",
      rule: [3, 5],
      points: 10,
      runs: 90,
      examples: [atOnce(3)],
    },
    scenarios({
      bursts: 1,
      size: 4,
      keys: fc.constant(["a"]),
      after: [0, 0, 0.25, 0.5],
      fates: fates({ slow: 4 }),
    }),
    judgedBy(judgeAnswers),
  );

  check.property(
    "sequential-model",
    {
      claim: "one request at a time, the nodes answer like a single fixed-window counter",
      rule: [1, 3, 5],
      points: 14,
      runs: 60,
      once: [oneByOne(3, 4, 2, 1), oneByOne(2 ** 32 + 1, 2 ** 31, 5)].map((it) => fc.constant(it)),
    },
    scenarios({
      nodes: 3,
      bursts: 10,
      size: 1,
      after: [0, 0, 0, 0, 0.1, 0.4, 0.99, 1],
      windowsLater: [0, 0, 0, 0, 0, 0, 1, 2, 100_000],
    }),
    judgedBy(judgeAnswers),
  );

  check.property(
    "store-failure-policy",
    {
      claim: "a store failure gives a degraded decision, unless only a refund failed",
      rule: [2, 4],
      points: 10,
      runs: 60,
    },
    scenarios({ bursts: 6, size: 2, windowsLater: [0, 0, 0, 1], fates: fates({ fails: 6 }) }),
    judgedBy(judgeOutages, judgeLimit, judgeAnswers),
  );

  const late = {
    bursts: 2,
    keys: fc.constant<string[]>(["a"]),
    after: [0, 0, 0, 0.5, 1, 1.5, 2, 3],
    fates: fates({ stalls: 10 }),
  };
  check.property(
    "ttl-and-late-compensation",
    {
      claim: "TTLs are one to three windows, and late calls break no window's limit",
      rule: [2, 6],
      points: 10,
      runs: 150,
      examples: [
        // A refund to an expired counter recreates it below zero.
        {
          setup,
          bursts: [
            {
              requests: [5, 1, 2].map((cost, node) => ({ node, key: "a", cost })),
            },
          ],
          fates: [{}, {}, { requestDelay: 3 }, { requestDelay: 2 }],
        },
      ],
    },
    fc.oneof(scenarios(late), scenarios({ ...late, takesRest: "first" })),
    judgedBy(judgeTtls, judgeLimit, judgeAnswers),
  );

  check.property(
    "call-budget-and-keys",
    {
      claim: "a request makes few store calls, and similar keys have separate limits",
      rule: [6, 7],
      points: 3,
      runs: 30,
      once: [fc.constant(similarKeys)],
    },
    fc.oneof(
      scenarios({ bursts: 2, fates: fates({ slow: 3 }) }),
      scenarios({ bursts: 10, size: 1, keys: alike, maxCost: 5 }),
    ),
    judgedBy(judgeStoreCalls, judgeAnswers),
  );

  check.vector(
    "odd-keys",
    { claim: "keys have separate limits, whatever their names", rule: 10, points: 2, polish: true },
    [oddKeys],
    judgedBy(judgeAnswers),
  );

  check.vector(
    "decisions-stay",
    { claim: "a returned decision never changes", rule: 10, points: 2, polish: true },
    [oneByOne(1, 1, 4, 6, 3, 1)],
    judgedBy(judgeUnchanged),
  );

  let storeCalls = 0;
  const answer =
    <T>(value: T) =>
    (): Promise<T> => {
      storeCalls += 1;
      return Promise.resolve(value);
    };
  const [get, set] = [answer(undefined), answer(undefined)];
  const store = { get, set, incrBy: answer(1), compareAndSet: answer(true) };
  const create = (changes = {}): Stub.DistributedRateLimiter => {
    storeCalls = 0;
    return new subject.DistributedRateLimiter({
      ...setup,
      ...changes,
      store,
      clock: new VirtualClock(),
    });
  };
  check.rejects(
    "bad-input",
    {
      claim: "a bad option or cost is a RangeError and never reaches the store",
      rule: 8,
      points: 3,
      polish: true,
    },
    badOptions("DistributedRateLimiter", { limit: [0, 1e6], windowMs: [1, 1e9] }, create),
    {
      given: create,
      unchanged: () => ({ storeCalls }),
      RangeError: notIntegersIn(1, Number.MAX_SAFE_INTEGER).map((cost) =>
        call("tryAcquire", "a", cost),
      ),
    },
  );
});
