/** Properties of `staged-kv-store`, level by level. Rule numbers refer to its README.md. */
import { call, defineSpec, notIntegersIn, system, withSteps } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/databases/staged-kv-store/stub.ts";
import { depthCases, expiryCases, historyCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveStore } from "./model.ts";
import { openStore } from "./open-store.ts";

defineSpec<typeof Stub>("staged-kv-store", ({ StagedStore }, check) => {
  const subject = system({ StagedStore }, openStore, { ignores: ["set", "setFor", "begin"] });
  const likeNaive = subject.against({ StagedStore: NaiveStore });

  check.model(
    "basics",
    {
      claim: "get returns what was last set, until it is deleted",
      rule: 1,
      points: 10,
      runs: 30,
    },
    inputs.basics,
    likeNaive,
  );

  check.model(
    "scan-and-count",
    {
      claim: "scan, size and count agree with what is stored",
      rule: [3, 4],
      points: 12,
      runs: 60,
    },
    inputs.sorted,
    likeNaive,
  );

  check.model(
    "odd-strings",
    { claim: "no key, value or prefix is special", rule: 2, points: 2, runs: 30, polish: true },
    inputs.oddStrings,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only its own calls change a store", rule: 2, points: 2, polish: true, runs: 10 },
    inputs.queries,
    subject,
  );

  check.model(
    "nested",
    {
      claim: "a rollback undoes exactly what happened since its begin",
      rule: [6, 7, 8],
      points: 22,
      runs: 40,
      cases: depthCases({ StagedStore }),
    },
    inputs.nested,
    likeNaive,
  );

  check.model(
    "expiry",
    {
      claim: "a value is there until its deadline, then absent for every method",
      rule: [10, 11],
      points: 13,
      runs: 40,
      cases: expiryCases({ StagedStore }),
    },
    inputs.expiry,
    likeNaive,
  );

  check.model(
    "expiry-in-transactions",
    {
      claim: "neither commit nor rollback moves a deadline",
      rule: [11, 12],
      points: 11,
      runs: 40,
      swarmRuns: 100,
    },
    inputs.expiryInTransactions,
    likeNaive,
  );

  check.model(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 13, points: 2, runs: 15, polish: true },
    inputs.oddClocks,
    likeNaive,
  );

  const filled = (): Stub.StagedStore => {
    const store = new StagedStore(new VirtualClock(50));
    store.setFor("a", "x", 10);
    return store;
  };
  const content = (store: Stub.StagedStore): unknown => [store.scan(""), store.ttl("a")];

  check.refuses(
    "bad-ttl",
    { claim: "a bad TTL is a RangeError and changes nothing", rule: 14, points: 2, polish: true },
    {
      given: filled,
      unchanged: content,
      RangeError: notIntegersIn(1, 1e12).map((ttlMs) => call("setFor", "a", "y", ttlMs)),
    },
  );

  check.model(
    "as-of",
    {
      claim: "getAt and scanAt see what was committed and alive at that time",
      rule: [16, 17],
      points: 12,
      runs: 60,
    },
    inputs.past,
    likeNaive,
  );

  check.model(
    "snapshots",
    {
      claim: "restore brings back the content and the time left, and keeps history",
      rule: [18, 19],
      points: 10,
      runs: 40,
      cases: historyCases({ StagedStore }),
    },
    inputs.snapshots,
    likeNaive,
  );

  const inTransaction = (): Stub.StagedStore => {
    const store = filled();
    const taken = store.snapshot();
    store.begin();
    store.set("b", "y");
    return withSteps(store, { restore: (id: string) => store.restore(id === "#1" ? taken : id) });
  };
  check.refuses(
    "bad-input",
    {
      claim: "a bad time is a RangeError; snapshot and restore throw inside a transaction",
      rule: 20,
      points: 2,
      polish: true,
    },
    {
      given: filled,
      unchanged: content,
      RangeError: notIntegersIn(0, 50).flatMap((atMs) => [
        call("getAt", "a", atMs),
        call("getAt", "absent", atMs),
        call("scanAt", "absent", atMs),
      ]),
    },
    {
      given: inTransaction,
      unchanged: content,
      Error: [call("snapshot"), call("restore", "#1"), call("restore", "no such snapshot")],
    },
  );
});
