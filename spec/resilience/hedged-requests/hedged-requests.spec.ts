/** Judges `hedged-requests` by the rules in katas/resilience/hedged-requests/README.md. */
import { badOptions, defineSpec, equal, notIntegersIn, system } from "kata/harness";
import { asyncSystem, play, type Referee } from "kata/harness/async";
import type * as Stub from "../../../katas/resilience/hedged-requests/stub.ts";
import * as inputs from "./inputs.ts";
import { NaiveBudget, naiveHedge } from "./model.ts";
import { openHedge } from "./system.ts";

const leavesNoTimer: Referee<inputs.Setup> =
  () =>
  ({ requests, timers }) => {
    if (requests.some(({ state }) => state === "pending")) return;
    equal(timers, 0, "timers that are still set, although every call has settled");
  };

defineSpec<typeof Stub>("hedged-requests", ({ hedge, RatioBudget }, check) => {
  // Cleanup is judged in one property alone, so that one slip does not cost all points.
  const likeNaive = asyncSystem({ hedge }, openHedge).against({ hedge: naiveHedge });
  const withCleanup = asyncSystem({ hedge }, (it, setup: inputs.Setup, t) =>
    openHedge(it, setup, t, { showsAborts: true }),
  ).against({ hedge: naiveHedge }, leavesNoTimer);
  const budget = system(
    { RatioBudget },
    (it, setup: Stub.RatioOptions) => new it.RatioBudget(setup),
    { ignores: ["onRequest"] },
  );

  check.timeline(
    "matches-model",
    {
      claim: "replicas are asked one delay apart until the first succeeds",
      rule: [1, 3],
      points: 25,
      runs: 20,
    },
    inputs.successes,
    likeNaive,
  );

  check.timeline(
    "fail-over-now",
    {
      claim:
        "the next replica is asked at once when all so far have failed, and errors keep their order",
      rule: [1, 2, 5],
      points: 20,
      runs: 20,
    },
    inputs.failures,
    likeNaive,
  );

  check.timeline(
    "budget-respected",
    {
      claim: "every attempt but the first takes a token, exactly when it is due",
      rule: [4, 5],
      points: 15,
      runs: 20,
    },
    inputs.budgeted,
    likeNaive,
  );

  check.timeline(
    "fatal-errors",
    { claim: "a fatal error ends the call at once", rule: 6, points: 7, runs: 20 },
    inputs.fatalities,
    likeNaive,
  );

  check.timeline(
    "cancel-losers",
    {
      claim: "a settled call aborts exactly the running attempts, and leaves no timer",
      rule: 7,
      points: 15,
      runs: 10,
    },
    inputs.mixed,
    withCleanup,
  );

  check.timeline(
    "own-arguments",
    {
      claim: "changing the arguments does not affect a running call",
      rule: 9,
      points: 3,
      runs: 10,
    },
    inputs.overwritten,
    likeNaive,
  );

  check.model(
    "ratio-budget",
    {
      claim: "requests earn hedges at exactly the given percentage, up to the burst",
      rule: 8,
      points: 10,
      runs: 50,
    },
    inputs.requests,
    budget.against({ RatioBudget: NaiveBudget }),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a budget", rule: 9, points: 2, runs: 10 },
    inputs.requests,
    budget,
  );

  const badCalls = [
    { replicas: [], delayMs: 10 },
    ...notIntegersIn(0, 1e9).map((delayMs) => ({ replicas: ["a"], delayMs })),
  ];
  check.vector(
    "bad-input",
    {
      claim: "a bad delay or an empty list is refused before anything is called",
      rule: 10,
      points: 2,
    },
    badCalls,
    async ({ replicas, delayMs }) => {
      await play(async ({ scheduler, calls }) => {
        let made = 0;
        const count = (): boolean => (made += 1) > 0;
        const options = { scheduler, delayMs, budget: { onRequest: count, tryTake: count } };
        const { error } = await calls.start("hedge", () => hedge(replicas, count, options));
        equal((error as Error | undefined)?.name, "RangeError", "the error");
        equal(made, 0, "calls of attempt and of the budget");
      });
    },
  );

  check.throws(
    "bad-budget",
    { claim: "a bad percentage or burst is a RangeError", rule: 10, points: 1 },
    badOptions(
      "RatioBudget",
      { percent: [0, 100], burst: [1, 1e6] },
      (changes) => new RatioBudget({ percent: 5, burst: 1, ...changes }),
    ),
  );
});
