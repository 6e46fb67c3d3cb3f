/** Judges `retry-backoff`. Rules are those of katas/resilience/retry-backoff/README.md. */
import fc from "fast-check";
import {
  call,
  construct,
  defineSpec,
  equal,
  holds,
  notIntegersIn,
  stringify,
  system,
  within,
} from "kata/harness";
import { play } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/retry-backoff/stub.ts";
import { balanceCases, drawCases, longRunCases, reportCases } from "./cases.ts";
import { record, type Scenario } from "./driver.ts";
import {
  budgeted,
  endless,
  everyOption,
  HINTS,
  lateRuns,
  ODD_HINTS,
  outage,
  reports,
  scenarios,
  storm,
} from "./inputs.ts";
import { NaiveBudget } from "./model.ts";
import { judge } from "./referee.ts";

const limits = { maxAttempts: 3, baseMs: 10, capMs: 100 };
const random = { next: () => 0.5 };

defineSpec<typeof Stub>("retry-backoff", (subject, check) => {
  const { Retrier, RetryBudget } = subject;
  const followsRules = async (scenario: Scenario): Promise<void> => {
    await play(async (stage) =>
      judge(scenario, await record(subject, scenario, stage), stage.story),
    );
  };

  check.property(
    "attempt-count",
    {
      claim: "a run ends with its first success, a permanent error or its last attempt",
      rule: [1, 2],
      points: 14,
      runs: 50,
    },
    scenarios({ ends: ["fails", "throws", "throws", "succeeds", "fails for good"] }),
    followsRules,
  );

  check.property(
    "schedule-exact",
    {
      claim: "each retry waits its random share of a ceiling that doubles up to the cap",
      rule: 3,
      points: 20,
      runs: 30,
      examples: [outage({ maxAttempts: 7, baseMs: 100, capMs: 1_000 })],
      once: [fc.constant(outage({ maxAttempts: 70, baseMs: 1, capMs: 1e9 })), fc.constant(endless)],
      cases: longRunCases(subject),
    },
    scenarios({ ends: ["fails"] }),
    followsRules,
  );

  check.property(
    "retry-after",
    {
      claim: "the server's hint can lengthen a wait, but never shorten it",
      rule: 4,
      points: 10,
      runs: 50,
      cases: drawCases(subject),
    },
    scenarios({ ends: ["fails"], hints: HINTS }),
    followsRules,
  );

  check.property(
    "deadline-respected",
    {
      claim: "a run gives up as soon as its next retry would miss the deadline",
      rule: [4, 5],
      points: 14,
      once: [
        fc.constant(outage(limits, { deadlineAtMs: 5 })),
        fc.constant(outage(limits, { deadlineAtMs: 0 })),
        fc.constant(outage(limits, everyOption)),
        fc.constant({ options: limits, runs: lateRuns }),
      ],
    },
    fc.oneof(
      scenarios({ ends: ["fails", "fails", "succeeds"], hasDeadline: true }),
      scenarios({ ends: ["fails", "fails for good"], hasDeadline: true, hints: HINTS }),
    ),
    followsRules,
  );

  const budget = system(
    { RetryBudget },
    (it, setup: Stub.RetryBudgetOptions) => new it.RetryBudget({ ...setup }),
    { ignores: ["onSuccess", "onFailure"] },
  );
  check.model(
    "budget-model",
    {
      claim: "a budget allows retries while more than half of its tokens are left",
      rule: 7,
      points: 10,
      cases: balanceCases(subject),
      runs: 20,
    },
    reports,
    budget.against({ RetryBudget: NaiveBudget }),
  );

  check.property(
    "retry-storm-bounded",
    {
      claim: "runs report to their shared budget, and stop retrying when it says so",
      rule: [6, 7],
      points: 15,
      runs: 60,
      swarmRuns: 50,
      cases: reportCases(subject),
      once: [
        fc.constant(storm),
        // A failure that ends a run at its deadline is reported too.
        fc.constant({ ...outage(limits, { deadlineAtMs: 1 }), budget: storm.budget! }),
      ],
    },
    budgeted,
    followsRules,
  );

  check.vector(
    "any-result",
    { claim: "whatever an operation returns is a success", rule: 1, points: 2 },
    [0, "", false, null, undefined, new Error("returned")].map((result) => ({ result })),
    async ({ result }) => {
      const calls = await play(({ scheduler, calls }) => {
        void calls.start("run", async () =>
          equal(
            await new Retrier({ ...limits, scheduler, random }).run(() => result),
            result,
            "the result",
          ),
        );
      });
      const { state, error } = calls.all[0]!;
      if (state === "threw") throw error as Error;
    },
  );

  check.vector(
    "error-identity",
    {
      claim: "a run rejects with the very thing that was thrown",
      rule: 8,
      points: 3,
      polish: true,
    },
    [
      ...[new Error("down"), "down", 0, null, undefined].map((thrown) => ({
        by: "operation",
        thrown,
      })),
      ...["isRetryable", "retryAfterMs"].map((by) => ({ by, thrown: new Error("a bug") })),
    ],
    async ({ by, thrown }) => {
      const fail = (): never => {
        throw thrown as Error;
      };
      const calls = await play(({ scheduler, calls }) => {
        const retrier = new Retrier({ ...limits, scheduler, random });
        void calls.start("run", () =>
          by === "operation"
            ? retrier.run(fail)
            : retrier.run(() => Promise.reject(new Error("down")), { [by]: fail }),
        );
      });
      const { state, error } = calls.all[0]!;
      const actual = state === "threw" ? `rejects with ${stringify(error)}` : "resolves";
      holds(
        state === "threw" && error === thrown,
        `run, when ${by} throws`,
        `rejects with that very ${stringify(thrown)}`,
        actual,
      );
    },
  );

  check.property(
    "clean-exit",
    {
      claim: "overlapping runs are independent, draw once per failure and leave no timer",
      rule: [3, 9],
      points: 5,
      runs: 30,
    },
    scenarios({ ends: ["fails", "fails", "succeeds"], runs: 4 }).map((scenario): Scenario => ({
      ...scenario,
      runs: scenario.runs.map((run) => ({ ...run, deadlineAtMs: 1_000_000 })),
    })),
    async (scenario) => {
      await play(async (stage) => {
        const recording = await record(subject, scenario, stage);
        judge(scenario, recording, stage.story);
        within(recording.mostDraws, 0, 1, "calls of random.next() after one failure");
        equal(
          recording.endMs,
          recording.happenings.at(-1)?.atMs,
          "when the last timer fires, in ms",
        );
      });
    },
  );

  check.property(
    "odd-hints",
    {
      claim: "a hint is rounded up, or ignored if it is not finite",
      rule: 11,
      points: 2,
      runs: 30,
      polish: true,
    },
    scenarios({ ends: ["fails"], hints: ODD_HINTS }),
    followsRules,
  );

  check.property(
    "rude-caller",
    {
      claim: "options may change once they are passed",
      rule: 12,
      points: 2,
      runs: 30,
      polish: true,
    },
    scenarios({
      ends: ["fails", "fails", "succeeds"],
      runs: 3,
      hasBudget: true,
      hasDeadline: true,
    }).map((scenario): Scenario => ({
      ...scenario,
      caller: "overwrites its options after passing them",
    })),
    followsRules,
  );

  const bad = (name: string, min: number, max: number): object[] =>
    notIntegersIn(min, max).map((value) => ({ [name]: value }));
  const options = { ...limits, scheduler: new VirtualScheduler(), random };
  check.rejects(
    "bad-input",
    {
      claim: "a number out of range is a RangeError, and starts nothing",
      rule: 10,
      points: 3,
      polish: true,
    },
    {
      given: () => subject,
      RangeError: [
        ...[
          ...bad("maxAttempts", 1, 10_000),
          ...bad("baseMs", 1, limits.capMs),
          ...bad("capMs", limits.baseMs, 1e9),
        ].map((change) => construct("Retrier", { ...options, ...change })),
        ...[...bad("maxTokens", 1, 1_000), ...bad("creditMilli", 1, 1_000)].map((change) =>
          construct("RetryBudget", { maxTokens: 1, creditMilli: 1, ...change }),
        ),
      ],
    },
    {
      given: () => {
        const [retrier, seen] = [new Retrier({ ...options, maxAttempts: 1 }), { attempts: 0 }];
        return {
          seen,
          run: (given: Stub.CallOptions) => retrier.run(() => (seen.attempts += 1), given),
        };
      },
      unchanged: ({ seen }) => ({ ...seen }),
      RangeError: bad("deadlineAtMs", 0, 1e15).map((change) => call("run", change)),
    },
  );
});
