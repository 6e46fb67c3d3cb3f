/** Properties of `staged-kv-store`, level by level. Rule numbers refer to its README.md. */
import { call, defineSpec, notIntegersIn, system } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/databases/staged-kv-store/stub.ts";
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
      rule: [1, 2],
      points: 10,
      runs: 60,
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
      runs: 120,
    },
    inputs.queries,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only its own calls change a store", rule: [2, 3], points: 3, runs: 10 },
    inputs.queries,
    subject,
  );

  check.model(
    "nested",
    {
      claim: "a rollback undoes exactly what happened since its begin",
      rule: [6, 7, 8],
      points: 25,
      runs: 60,
    },
    inputs.nested,
    likeNaive,
  );

  check.model(
    "expiry",
    {
      claim: "a value is there until its deadline, then absent for every method",
      rule: [10, 11, 13],
      points: 13,
      runs: 50,
    },
    inputs.expiry,
    likeNaive,
  );

  check.model(
    "expiry-in-transactions",
    {
      claim: "neither commit nor rollback moves a deadline",
      rule: [11, 12],
      points: 10,
      runs: 50,
    },
    inputs.expiryInTransactions,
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
    { claim: "a bad TTL is a RangeError and changes nothing", rule: 14, points: 2 },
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
      runs: 80,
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
      runs: 60,
    },
    inputs.snapshots,
    likeNaive,
  );

  const inTransaction = (): {
    snapshot(): unknown;
    restore(id: string): unknown;
    content(): unknown;
  } => {
    const store = filled();
    const taken = store.snapshot();
    store.begin();
    store.set("b", "y");
    return {
      snapshot: () => store.snapshot(),
      restore: (id) => store.restore(id === "#1" ? taken : id),
      content: () => content(store),
    };
  };
  check.refuses(
    "bad-input",
    {
      claim: "a bad time is a RangeError; snapshot and restore throw inside a transaction",
      rule: 20,
      points: 3,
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
      unchanged: (store) => store.content(),
      Error: [call("snapshot"), call("restore", "#1"), call("restore", "no such snapshot")],
    },
  );
});
