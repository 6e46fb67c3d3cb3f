/** Judges `transaction-states` by the rules in its README.md. */
import fc from "fast-check";
import { call, defineSpec, equal, system, withSweep } from "kata/harness";
import type * as Stub from "../../../katas/transactions/transaction-states/stub.ts";
import { largeCases, longKeyCases, sizeCases } from "./cases.ts";
import { directly, throughClients } from "./clients.ts";
import { everyTransition, mixed, oddKeys, type Setup } from "./inputs.ts";
import { naiveManager } from "./model.ts";

defineSpec<typeof Stub>("transaction-states", ({ TransactionManager }, check) => {
  const naive = ({ initial }: Setup): Stub.TransactionManager =>
    naiveManager(initial) as Stub.TransactionManager;
  const manager = system({ TransactionManager }, (it, { initial }: Setup) =>
    directly(new it.TransactionManager(initial)),
  );
  const clients = system({ TransactionManager }, (it, { initial }: Setup, { log }) =>
    throughClients(new it.TransactionManager(initial), log),
  );
  const likeNaive = clients.against((setup, { log }) => throughClients(naive(setup), log));

  check.model(
    "transition-table",
    {
      claim: "each action in each state does what the table says, or changes nothing",
      rule: [1, 2, 6],
      points: 25,
      runs: 1,
    },
    withSweep(fc.constant(everyTransition[0]!), () => everyTransition),
    manager.against((setup) => directly(naive(setup))),
  );

  check.model(
    "atomic",
    { claim: "writes are private until commit", rule: [3, 4], points: 15, runs: 40 },
    mixed.only("write", "read", "commit", "committed"),
    likeNaive,
  );

  check.model(
    "rollback-is-erase",
    { claim: "a rollback leaves no trace", rule: [4, 6], points: 15, runs: 40 },
    mixed.only("write", "read", "rollback", "restart"),
    likeNaive,
  );

  check.model(
    "locks",
    {
      claim: "a written key is locked until commit or rollback",
      rule: 5,
      points: 15,
      runs: 40,
      cases: sizeCases({ TransactionManager }),
    },
    mixed.only("write", "finish", "fail", "commit", "rollback", "history"),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "any mix matches a naive manager",
      rule: [3, 4, 5, 7],
      points: 15,
      runs: 40,
      swarmRuns: 60,
    },
    mixed,
    likeNaive,
  );

  check.vector(
    "large-data",
    {
      claim: "old transactions and their writes are all kept",
      rule: [2, 4],
      points: 5,
      cases: largeCases({ TransactionManager }),
    },
    [{ transactions: 1_000 }],
    ({ transactions }) => {
      const db = new TransactionManager();
      for (let tx = 1; tx <= transactions; tx += 1) {
        equal(db.begin(), tx, "begin()");
        db.write(tx, `k${tx}`, "1");
        for (const action of ["finish", "commit", "kill"] as const) db[action](tx);
      }
      equal(db.committed().length, transactions, "the length of committed()");
      equal(db.state(1), "terminated", "state(1)");
    },
  );

  check.model(
    "odd-keys",
    {
      claim: "any string is a key",
      rule: 9,
      points: 2,
      runs: 20,
      polish: true,
      cases: longKeyCases({ TransactionManager }),
    },
    oddKeys,
    likeNaive,
  );

  check.refuses(
    "bad-input",
    { claim: "bad arguments are refused in order", rule: 8, points: 5, polish: true },
    {
      // Transaction 1 is active. Transaction 2 has failed, and holds "a".
      given: () => {
        const db = new TransactionManager();
        db.begin();
        db.write(db.begin(), "a", "1");
        db.fail(2);
        return db;
      },
      unchanged: (db) => {
        const probe = db.begin();
        db.write(probe, "b", "1");
        db.fail(probe);
        db.rollback(probe);
        return [db.history(1), db.read(1, "b"), db.committed()];
      },
      RangeError: [
        ...[0, 99, -1, 1.5, Number.NaN, 2 ** 16 + 1, 2 ** 32 + 1, 1 - 2 ** 32].map((tx) =>
          call("state", tx),
        ),
        ...(["history", "finish", "commit", "fail", "rollback", "kill", "restart"] as const).map(
          (method) => call(method, 99),
        ),
        call("read", 99, 7),
        call("write", 99, 7, 7),
      ],
      IllegalTransitionError: [call("read", 2, 7), call("write", 2, 7, 7)],
      TypeError: [
        call("read", 1, 7),
        call("write", 1, 7, "1"),
        call("write", 1, "b", null),
        call("write", 1, "a", 7),
      ],
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a manager", rule: 9, points: 3, runs: 10, polish: true },
    mixed.with({ reads: { history: [6, ["A"]] } }),
    clients,
  );
});
