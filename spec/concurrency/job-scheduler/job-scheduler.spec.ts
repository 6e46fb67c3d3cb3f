/** Properties of `job-scheduler`. Rule numbers refer to its README.md. */
import { call, construct, defineSpec, notIntegersIn, system } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/concurrency/job-scheduler/stub.ts";
import { crowdCases, expiryCases, oddNameCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveScheduler } from "./model.ts";

defineSpec<typeof Stub>("job-scheduler", ({ JobScheduler }, check) => {
  const scheduler = system({ JobScheduler }, (it, setup: inputs.Setup, { clock }) =>
    inputs.withTokens(new it.JobScheduler({ ...setup, clock })),
  );
  const likeNaive = scheduler.against({ JobScheduler: NaiveScheduler });

  check.model(
    "due-order",
    {
      claim: "jobs come out once they are due, earliest first",
      rule: [1, 2],
      points: 15,
      runs: 40,
      cases: crowdCases({ JobScheduler }),
    },
    inputs.oneOffs,
    likeNaive,
  );

  check.model(
    "single-lease",
    {
      claim: "only the worker with the current lease can change a job",
      rule: 3,
      points: 20,
      runs: 40,
      cases: expiryCases({ JobScheduler }),
    },
    inputs.leases,
    likeNaive,
  );

  check.model(
    "retries",
    {
      claim: "a failed or expired attempt is retried after a doubling wait",
      rule: 4,
      points: 15,
      runs: 40,
    },
    inputs.retries,
    likeNaive,
  );

  check.model(
    "no-drift",
    {
      claim: "a recurring job stays on its slots, however a run ends",
      rule: 5,
      points: 15,
      runs: 40,
    },
    inputs.recurring,
    likeNaive,
  );

  check.model(
    "coalescing",
    {
      claim: "missed slots become one run, for the latest of them",
      rule: [5, 6],
      points: 15,
      runs: 40,
    },
    inputs.outages,
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "every answer matches a plain list of jobs",
      rule: [1, 2, 3, 4, 5, 6],
      points: 14,
      swarmRuns: 110,
    },
    inputs.mixed,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "only calls and time change a scheduler, and IDs and tokens compare exactly",
      rule: 7,
      points: 3,
      runs: 20,
      polish: true,
      cases: oddNameCases({ JobScheduler }),
    },
    inputs.mixed.withoutSweep(),
    scheduler,
  );

  const valid = { clock: new VirtualClock(), leaseMs: 10, retryMs: 4, maxAttempts: 2 };
  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and changes nothing", rule: 7, points: 3, polish: true },
    {
      given: () => new JobScheduler(valid),
      unchanged: (jobs) => jobs.cancel("a"),
      RangeError: [
        ...notIntegersIn(0, 1e14).map((runAtMs) => call("add", "a", runAtMs)),
        ...notIntegersIn(1, 1e10).map((everyMs) => call("add", "a", 0, everyMs)),
      ],
    },
    {
      given: () => ({ JobScheduler }),
      RangeError: [
        ...notIntegersIn(1, 1e10).map((leaseMs) => ({ ...valid, leaseMs })),
        ...notIntegersIn(0, 1e10).map((retryMs) => ({ ...valid, retryMs })),
        ...notIntegersIn(1, 10).map((maxAttempts) => ({ ...valid, maxAttempts })),
      ].map((options) => construct("JobScheduler", options)),
    },
  );
});
