/** Judges `hedged-requests` by the rules in katas/resilience/hedged-requests/README.md. */
import { badOptions, call, defineSpec, equal, notIntegersIn, system } from "kata/harness";
import { asyncSystem, type Referee } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/hedged-requests/stub.ts";
import { errorCases, burstCases } from "./cases.ts";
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
  // Cleanup is judged in one property alone, so that one slip is one failure.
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
      claim: "replicas are asked one delay apart, or after a failure, until the first succeeds",
      rule: [1, 2, 3, 4, 5, 6],
      points: 25,
      runs: 15,
    },
    inputs.mixed,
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
    {
      claim: "a fatal error ends the call at once",
      rule: 6,
      points: 7,
      runs: 20,
      cases: errorCases({ hedge }),
    },
    inputs.fatalities,
    likeNaive,
  );

  check.timeline(
    "cancel-losers",
    {
      claim: "a settled call aborts exactly the running attempts, and leaves no timer",
      rule: 7,
      points: 15,
      runs: 15,
    },
    inputs.endings,
    withCleanup,
  );

  check.timeline(
    "own-arguments",
    {
      claim: "changing the arguments does not affect a running call",
      rule: 9,
      points: 3,
      polish: true,
      runs: 10,
    },
    inputs.overwritten,
    likeNaive,
  );

  check.model(
    "ratio-budget",
    {
      claim: "requests earn hedges at the given percentage, up to the burst",
      rule: 8,
      points: 8,
      runs: 30,
      cases: burstCases({ RatioBudget }),
    },
    inputs.requests,
    budget.against({ RatioBudget: NaiveBudget }),
  );

  check.model(
    "exact-tokens",
    {
      claim: "fractions of a token add up without rounding",
      rule: 11,
      points: 2,
      runs: 10,
      polish: true,
    },
    inputs.fractions,
    budget.against({ RatioBudget: NaiveBudget }),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a budget", rule: 9, points: 2, polish: true, runs: 10 },
    inputs.requests,
    budget,
  );

  const hedging = (): { told: string[]; hedge: unknown } => {
    const told: string[] = [];
    const tell = (name: string) => () => told.push(name) > 0;
    const spy = { onRequest: tell("onRequest"), tryTake: tell("tryTake") };
    const scheduler = new VirtualScheduler();
    return {
      told,
      hedge: (replicas: string[], options: { delayMs: number }) =>
        hedge(replicas, tell("attempt"), { ...options, scheduler, budget: spy }),
    };
  };
  check.rejects(
    "bad-input",
    {
      claim: "a bad delay or an empty list is refused before anything is called",
      rule: 10,
      points: 2,
      polish: true,
    },
    {
      given: hedging,
      unchanged: ({ told }) => told,
      RangeError: [
        call("hedge", [], { delayMs: 10 }),
        ...notIntegersIn(0, 1e9).map((delayMs) => call("hedge", ["a"], { delayMs })),
      ],
    },
  );

  check.throws(
    "bad-budget",
    { claim: "a bad percentage or burst is a RangeError", rule: 10, points: 1, polish: true },
    badOptions(
      "RatioBudget",
      { percent: [0, 100], burst: [1, 1e6] },
      (changes) => new RatioBudget({ percent: 5, burst: 1, ...changes }),
    ),
  );
});
