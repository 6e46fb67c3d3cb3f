/** Judges `mvcc-store` by the rules in its README.md. */
import fc from "fast-check";
import { call, defineSpec, equal, system, throws, within, withSweep } from "kata/harness";
import type * as Stub from "../../../katas/transactions/mvcc-store/stub.ts";
import { sizeCases, vacuumCases } from "./cases.ts";
import { Clients } from "./clients.ts";
import {
  doctors,
  lostConflicts,
  manySnapshots,
  mixed,
  type Setup,
  twoConflicts,
  unseenWrites,
} from "./inputs.ts";
import { NaiveStore } from "./model.ts";

type Counts<T> = Record<"before" | "removed" | "after", T>;

defineSpec<typeof Stub>("mvcc-store", ({ MvccStore }, check) => {
  // `Clients` counts as an export, so that the rude caller gets at the results of transactions.
  const exports = { MvccStore, Clients };
  const naive = { ...exports, MvccStore: NaiveStore as never };
  const open = (it: typeof exports, { namesKey }: Setup): Clients =>
    new it.Clients(new it.MvccStore(), namesKey);
  const store = system(exports, open, { ignores: ["vacuum"] });
  const likeNaive = store.against(naive);
  const counting = system(exports, open);
  const noVacuum = mixed.with({ writes: { vacuum: 0 } });

  check.model(
    "consistent-snapshots",
    {
      claim: "no transaction sees aborted writes, half a commit or a changing value",
      rule: [1, 2],
      points: 15,
      runs: 50,
    },
    mixed.only("set", "setAndCommit", "get", "commit", "rollback"),
    likeNaive,
  );

  check.model(
    "no-lost-update",
    { claim: "no commit overwrites a value that it has not seen", rule: 3, points: 10, runs: 30 },
    mixed.only("set", "commit"),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "every answer matches a store that copies all data at begin",
      rule: [1, 2, 3, 9],
      points: 18,
      runs: 40,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "conflict-exact",
    { claim: "a commit fails exactly when rule 3 says so", rule: [3, 4], points: 10, runs: 30 },
    noVacuum.with({ stories: unseenWrites() }),
    likeNaive,
  );

  check.model(
    "write-skew-allowed",
    { claim: "transactions that write different keys both commit", rule: 4, points: 5, runs: 1 },
    withSweep(fc.constant(doctors[0]!), () => doctors),
    likeNaive,
  );

  check.model(
    "vacuum-invisible",
    {
      claim: "a vacuum changes no answer",
      rule: 7,
      points: 15,
      runs: 50,
      cases: vacuumCases({ MvccStore }),
    },
    mixed.with({ writes: { vacuum: [8] }, stories: unseenWrites(call("vacuum")) }),
    likeNaive,
  );

  check.referee(
    "vacuum-exact",
    { claim: "a vacuum keeps exactly what can be read", rule: [5, 6], points: 12, runs: 50 },
    mixed.with({
      writes: { vacuum: [6] },
      maxSteps: 60,
      stories: [...lostConflicts, manySnapshots],
    }),
    counting.refereedBy((setup) => {
      const model = counting.subject(naive, setup);
      return (step, answer: Counts<number>) => {
        const expected = model(step) as Counts<{ min: number; max: number }>;
        if (step.method !== "vacuum") return;
        within(answer.before, expected.before.min, expected.before.max, "versionCount() before");
        equal(answer.after, expected.after.min, "versionCount() after");
        equal(answer.removed, answer.before - answer.after, "its result");
      };
    }),
  );

  check.model(
    "many-snapshots",
    {
      claim: "hundreds of snapshots each keep their version",
      rule: [1, 6],
      points: 4,
      runs: 1,
      cases: sizeCases({ MvccStore }),
    },
    fc.constant(manySnapshots),
    likeNaive,
  );

  check.model(
    "edge-keys",
    {
      claim: "any string is a key, and a conflict names the smallest",
      rule: 10,
      points: 4,
      runs: 40,
      polish: true,
    },
    noVacuum.with({
      hostileKeys: true,
      setup: { namesKey: [true] },
      maxSteps: 60,
      stories: [twoConflicts],
    }),
    likeNaive,
  );

  check.vector(
    "ended",
    { claim: "an ended transaction refuses work", rule: 8, points: 4, polish: true },
    ["commit", "rollback", "conflict", "commit without writes", "rollback without writes"],
    (end) => {
      const db = new MvccStore<number>();
      const [tx, rival] = [db.begin(), db.begin()];
      if (!end.endsWith("writes")) tx.set("x", 1);
      if (end === "conflict") rival.set("x", 2);
      rival.commit();
      if (end === "conflict") throws(() => tx.commit(), "WriteConflictError", "commit()");
      else tx[end.startsWith("commit") ? "commit" : "rollback"]();
      const data = db.begin().scan();
      for (const method of ["get", "has", "set", "delete", "scan", "commit"] as const) {
        equal(
          isRefused(() => tx[method]("x", undefined as never)),
          true,
          `whether ${method} throws an Error`,
        );
      }
      tx.rollback();
      equal(tx.status, end.startsWith("commit") ? "committed" : "aborted", "status");
      equal(db.begin().scan(), data, "the committed data");
    },
  );

  check.vector(
    "same-values",
    { claim: "values are not copied", rule: 10, points: 1, polish: true },
    [{ name: "Ada" }],
    (value) => {
      const db = new MvccStore<object>();
      const tx = db.begin();
      tx.set("x", value);
      tx.commit();
      equal(db.begin().get("x") === value, true, "whether get returns the very object");
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a store", rule: 10, points: 2, runs: 15, polish: true },
    mixed.only("setAndCommit", "commit", "scan").with({ reads: { scan: [6, ["A"]] } }),
    store,
  );
});

function isRefused(run: () => unknown): boolean {
  try {
    run();
    return false;
  } catch (error) {
    return error instanceof Error;
  }
}
