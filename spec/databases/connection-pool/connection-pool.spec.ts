/** Judges `connection-pool` by the rules in katas/databases/connection-pool/README.md. */
import { badOptions, defineSpec, within } from "kata/harness";
import { asyncSystem, type Referee } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/databases/connection-pool/stub.ts";
import { validationCases, queueCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaivePool } from "./model.ts";
import { openPool } from "./system.ts";

const fewTimers: Referee<inputs.Setup, ReturnType<typeof openPool>> =
  () =>
  ({ subject, timers }) => {
    const { idle, busy, waiting } = subject.stats();
    within(timers, 0, waiting + 2 * (idle + busy), "timers that are still set");
  };

defineSpec<typeof Stub>(
  "connection-pool",
  ({ ConnectionPool, AcquireTimeoutError, PoolClosedError }, check) => {
    const pool = asyncSystem({ ConnectionPool, AcquireTimeoutError, PoolClosedError }, openPool, {
      ignores: ["drain", "release", "releaseAgain"],
    });
    const likeNaive = pool.against({ ConnectionPool: NaivePool });
    const withTimers = pool.against({ ConnectionPool: NaivePool }, fewTimers);

    check.timeline(
      "lends-and-reuses",
      {
        claim:
          "connections are made on demand up to the limit, and the last released is lent first",
        rule: [1, 2, 3, 4],
        points: 18,
        runs: 10,
      },
      inputs.reuses,
      likeNaive,
    );

    check.timeline(
      "no-overtaking",
      { claim: "calls in the same tick are served in order", rule: [4, 11], points: 10, runs: 10 },
      inputs.bursts,
      likeNaive,
    );

    check.timeline(
      "timeouts",
      {
        claim: "a request times out on time and costs no slot",
        rule: [6, 9],
        points: 14,
        runs: 10,
        cases: queueCases({ ConnectionPool }),
      },
      inputs.timeouts,
      withTimers,
    );

    check.timeline(
      "failed-creates",
      {
        claim: "a failed create fails one request and frees its slot",
        rule: 5,
        points: 10,
        runs: 10,
      },
      inputs.failures,
      likeNaive,
    );

    check.timeline(
      "broken-connections",
      {
        claim: "a bad connection is replaced, and a lease ends only once",
        rule: [1, 2, 7, 9],
        points: 10,
        runs: 10,
        cases: validationCases({ ConnectionPool }),
      },
      inputs.breakages,
      likeNaive,
    );

    check.timeline(
      "expiry",
      {
        claim: "a connection expires on time, but never while it is lent",
        rule: [8, 9],
        points: 10,
        runs: 10,
      },
      inputs.expiries,
      withTimers,
    );

    check.timeline(
      "drain",
      {
        claim: "drain refuses requests and waits for every connection",
        rule: 10,
        points: 10,
        runs: 15,
      },
      inputs.drains,
      withTimers,
    );

    check.timeline(
      "matches-model",
      {
        claim: "no mix of failures, timeouts and expiry leaks a slot",
        rule: [1, 3, 5, 6, 7, 8],
        points: 12,
        runs: 10,
      },
      inputs.mixed,
      withTimers,
    );

    check.rudeCaller(
      "rude-caller",
      { claim: "only calls change a pool", rule: 13, points: 3, runs: 4, polish: true },
      inputs.timeouts,
      pool,
    );

    const good = {
      scheduler: new VirtualScheduler(),
      create: async () => ({}),
      destroy: () => {},
      max: 1,
      acquireTimeoutMs: 10,
    };
    const positive = [1, Infinity] as const;
    check.throws(
      "bad-input",
      { claim: "a bad option is a RangeError", rule: 12, points: 3, polish: true },
      badOptions(
        "ConnectionPool",
        {
          max: [1, 1_000],
          acquireTimeoutMs: positive,
          idleTimeoutMs: positive,
          maxLifetimeMs: positive,
        },
        (changes) => new ConnectionPool({ ...good, ...changes }),
      ).filter(({ call }) => !/(idleTimeout|maxLifetime)Ms: Infinity/.test(call)),
    );
  },
);
