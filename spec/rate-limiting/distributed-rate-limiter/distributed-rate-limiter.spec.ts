/**
 * Judges `distributed-rate-limiter`. Rules are those of
 * katas/rate-limiting/distributed-rate-limiter/README.md.
 */
import fc from "fast-check";
import { badOptions, call, defineSpec, notIntegersIn } from "kata/harness";
import { asyncSystem } from "kata/harness/async";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/distributed-rate-limiter/stub.ts";
import { outageCases } from "./cases.ts";
import {
  afterDenial,
  alike,
  atOnce,
  failedBooking,
  failedRefund,
  gluedNames,
  inTurn,
  largeCosts,
  lateArrivals,
  lateEdges,
  lateRefund,
  oddKeys,
  oneByOne,
  settlesBefore,
  similarKeys,
  slowAnswers,
  traffic,
  usual,
  windowEdge,
  wrappedWindow,
} from "./inputs.ts";
import {
  judgeAnswers,
  judgeLimit,
  judgeOutages,
  judgeStoreCalls,
  judgeTtls,
  judgeUnchanged,
} from "./judges.ts";
import { judgedBy, openNodes, type Setup } from "./nodes.ts";

defineSpec<typeof Stub>("distributed-rate-limiter", (subject, check) => {
  const nodes = asyncSystem(subject, openNodes);
  const idleNodes = asyncSystem(subject, (it, setup: Setup, t) => openNodes(it, setup, t, true));

  check.timeline(
    "never-over-limit",
    {
      claim: "all nodes together never allow more than the limit in a window",
      rule: [1, 2],
      points: 28,
      runs: 18,
      swarmRuns: 8,
      examples: [atOnce(10), failedBooking, lateArrivals],
    },
    traffic({ nodes: 3, waits: [0.1, 0.25, 0.25, 0.5, 1, 2], storeFails: true, maxSteps: 50 }),
    nodes.refereedBy(judgedBy(judgeLimit)),
  );

  check.timeline(
    "no-lost-capacity",
    {
      claim: "after a burst settles, all capacity that was not granted is still available",
      rule: [3, 5],
      points: 18,
      runs: 16,
      swarmRuns: 6,
      examples: [atOnce(10), oneByOne(3, 4, 2), afterDenial],
    },
    traffic({ nodes: 3, waits: [0.1, 0.1, 0.25, 0.25, 1], takesRest: true }).map(settlesBefore(1)),
    nodes.refereedBy(judgedBy(judgeAnswers)),
  );

  check.timeline(
    "no-spurious-denial",
    {
      claim: "concurrent requests that fit the limit together are all allowed",
      rule: [3, 5],
      points: 10,
      runs: 55,
      examples: [atOnce(3)],
    },
    traffic({ keys: ["a"], waits: [0.1, 0.25, 0.5], maxSteps: 12 }),
    nodes.refereedBy(judgedBy(judgeAnswers)),
  );

  check.timeline(
    "sequential-model",
    {
      claim: "one request at a time, the nodes answer like a single fixed-window counter",
      rule: [1, 3, 5],
      points: 14,
      runs: 22,
      swarmRuns: 6,
      once: [
        oneByOne(3, 4, 2, 1),
        oneByOne(2 ** 32 + 1, 2 ** 31, 5),
        windowEdge,
        ...slowAnswers,
        ...lateEdges,
        largeCosts,
      ].map((it) => fc.constant(it)),
    },
    traffic({ nodes: 3, waits: [0.1, 0.4, 0.99, 1, 2, 100_000] }).map(inTurn),
    nodes.refereedBy(judgedBy(judgeAnswers)),
  );

  check.timeline(
    "store-failure-policy",
    {
      claim: "a store failure gives a degraded decision, unless only a refund failed",
      rule: [2, 4],
      points: 10,
      runs: 18,
      cases: outageCases(subject),
      examples: [failedRefund],
    },
    traffic({ waits: [0.1, 0.25, 1], storeFails: true, maxSteps: 50 }).map(settlesBefore(0)),
    idleNodes.refereedBy(judgedBy(judgeOutages, judgeLimit, judgeAnswers)),
  );

  check.timeline(
    "ttl-and-late-compensation",
    {
      claim: "TTLs are one to three windows, and late calls break no window's limit",
      rule: [2, 6],
      points: 10,
      runs: 33,
      once: [fc.constant(gluedNames), fc.constant(wrappedWindow)],
      examples: [lateRefund, lateArrivals],
    },
    traffic({ keys: ["a"], waits: [1, 0.5, 1, 1.5, 2, 3], takesRest: true }),
    nodes.refereedBy(judgedBy(judgeTtls, judgeLimit, judgeAnswers)),
  );

  check.timeline(
    "call-budget-and-keys",
    {
      claim: "a request makes few store calls, and similar keys have separate limits",
      rule: [6, 7],
      points: 3,
      runs: 18,
      swarmRuns: 4,
      examples: [atOnce(7, 7)],
      once: [fc.constant(similarKeys)],
    },
    fc.oneof(traffic({ waits: [0.1, 0.25, 1] }).map(settlesBefore(1)), alike),
    idleNodes.refereedBy(judgedBy(judgeStoreCalls, judgeAnswers)),
  );

  check.vector(
    "odd-keys",
    { claim: "keys have separate limits, whatever their names", rule: 10, points: 2, polish: true },
    [oddKeys],
    nodes.refereedBy(judgedBy(judgeAnswers)).play,
  );

  check.vector(
    "decisions-stay",
    { claim: "a returned decision never changes", rule: 10, points: 2, polish: true },
    [oneByOne(1, 1, 4, 6, 3, 1)],
    nodes.refereedBy(judgedBy(judgeUnchanged)).play,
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
      ...usual,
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
