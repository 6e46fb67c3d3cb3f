/** Worked cases of `transaction-states`, for what its generators cannot reach. */
import { awkward, equal, throws, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/transactions/transaction-states/stub.ts";

export function sizeCases({
  TransactionManager,
}: Pick<typeof Stub, "TransactionManager">): WorkedCases {
  return {
    "12,000 transactions each lock a key, and the odd ones commit and are killed": () => {
      const db = new TransactionManager();
      for (const i of upTo(12_000)) {
        db.write(db.begin(), `k${i}`, "1");
        if (i % 2 === 0)
          for (const action of ["finish", "commit", "kill"] as const) db[action](i + 1);
      }
      throws(() => db.write(4, "k1", "2"), "ConflictError", "a write of 4 to the key of 2");
      equal(db.committed().length, 6_000, "the length of committed()");
      equal(
        db.history(1),
        ["active", "partially-committed", "committed", "terminated"],
        "history(1)",
      );
    },
    "while three others hold a lock each, one transaction writes 12,000 keys and rolls back, and the next commits them":
      () => {
        const db = new TransactionManager();
        const holders = ["active", "partially-committed", "failed"];
        for (const key of holders) db.write(db.begin(), key, "1");
        db.finish(2);
        db.fail(3);
        for (const [stop, end] of [
          ["fail", "rollback"],
          ["finish", "commit"],
        ] as const) {
          const tx = db.begin();
          for (const i of upTo(12_000)) db.write(tx, `k${i}`, "1");
          db[stop](tx);
          db[end](tx);
          equal(db.committed().length, end === "commit" ? 12_000 : 0, `the keys after the ${end}`);
          for (const key of holders) {
            const what = `after the ${end}, a write to the key of the ${key} transaction`;
            throws(() => db.write(db.begin(), key, "2"), "ConflictError", what);
          }
        }
      },
  };
}

export function largeCases({
  TransactionManager,
}: Pick<typeof Stub, "TransactionManager">): WorkedCases {
  return {
    "one transaction commits 66,000 keys, and the next writes the last of them": () => {
      const db = new TransactionManager();
      const tx = db.begin();
      for (const i of upTo(66_000)) db.write(tx, `${1e5 + i}`, "1");
      db.finish(tx);
      db.commit(tx);
      const next = db.begin();
      equal(db.read(next, "165999"), "1", "what the next transaction reads there");
      db.write(next, "165999", "2");
    },
    "of 66,000 transactions, the second commits and is killed, and the last fails and is restarted":
      () => {
        const db = new TransactionManager();
        for (const i of upTo(66_000)) {
          db.begin();
          if (i === 1) for (const action of ["finish", "commit", "kill"] as const) db[action](2);
        }
        db.fail(66_000);
        db.rollback(66_000);
        equal(db.restart(66_000), 66_001, "restart(66000)");
        equal(db.state(1), "active", "state(1)");
        equal(db.history(2).length, 4, "the length of history(2)");
      },
  };
}

export function longKeyCases({
  TransactionManager,
}: Pick<typeof Stub, "TransactionManager">): WorkedCases {
  return {
    "three transactions write keys of 5,000 characters that differ only in the middle": () => {
      const db = new TransactionManager();
      for (const key of awkward.longKeys(5_000)) db.write(db.begin(), key, "1");
      equal(db.read(1, awkward.longKeys(5_000)[1]!), undefined, "what 1 reads at the key of 2");
    },
  };
}
