/** Judges `idempotency-keys`. Rules are those of katas/transactions/idempotency-keys/README.md. */
import fc from "fast-check";
import { badOptions, call, defineSpec } from "kata/harness";
import { picks, play } from "kata/harness/async";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/transactions/idempotency-keys/stub.ts";
import { errorCases, oddKeyCases, replayCases, reuseCases, takeoverCases } from "./cases.ts";
import { drive } from "./driver.ts";
import {
  KEPT_ERRORS,
  LOST_RESULTS,
  NAMED_ERROR,
  RACES,
  REPLAYS,
  scenarios,
  TAKEOVERS,
} from "./inputs.ts";
import type { Scenario } from "./scenario.ts";
import { openStore } from "./store.ts";

defineSpec<typeof Stub>("idempotency-keys", (subject, check) => {
  const judge = async (scenario: Scenario): Promise<void> => {
    await play((stage) => drive(subject, scenario, stage), { picks: scenario.picks ?? [] });
  };

  check.property(
    "matches-model",
    {
      claim: "a key's first result is replayed until it expires",
      rule: [1, 2, 7],
      points: 20,
      runs: 30,
      cases: replayCases(subject),
      once: REPLAYS,
    },
    scenarios({
      gapsMs: [20, 1_000, 999, 1_009, 1_010],
      takesMs: [0, 10],
      work: ["succeeds", "succeeds", "returns null"],
      keys: ["k", "k", "k", "k", "K", "x".repeat(255)],
    }),
    judge,
  );

  check.property(
    "in-flight-and-reuse",
    {
      claim: "a claimed key refuses its twin, and a known key refuses any other request",
      rule: [3, 4, 7],
      points: 12,
      runs: 50,
      cases: reuseCases(subject),
    },
    scenarios({
      gapsMs: [20, 101, 1_100],
      takesMs: [50, 333],
      fingerprints: ["pay $5", "pay $9", ""],
    }),
    judge,
  );

  check.property(
    "once",
    {
      claim: "of simultaneous calls for a new or expired key, exactly one does the work",
      rule: [1, 8],
      points: 23,
      runs: 40,
      once: RACES,
    },
    scenarios(
      {
        gapsMs: [0, 0, 0, 10, 2_000],
        takesMs: [10, 0],
        fingerprints: ["pay $5", "pay $5", "pay $9"],
      },
      { picks: picks() },
    ),
    judge,
  );

  check.property(
    "takeover",
    {
      claim: "one call takes over an old claim, and the former owner no longer changes the key",
      rule: [6, 8],
      points: 20,
      runs: 60,
      cases: takeoverCases(subject),
      once: TAKEOVERS,
    },
    scenarios(
      {
        gapsMs: [100, 100, 0, 50, 99],
        takesMs: [150, 150, 200, 10],
        work: ["succeeds", "fails retryably", "fails"],
      },
      { picks: picks() },
    ),
    judge,
  );

  check.property(
    "error-policy",
    {
      claim: "a retryable error frees the key, and any other error is replayed",
      rule: [1, 2, 5],
      points: 10,
      runs: 50,
      cases: errorCases(subject),
      once: KEPT_ERRORS,
    },
    scenarios(
      {
        gapsMs: [20, 20, 0, 10],
        takesMs: [10, 0],
        work: ["fails", "fails retryably", "throws at once", "succeeds"],
      },
      { picks: picks() },
    ),
    judge,
  );

  check.property(
    "store-faults",
    {
      claim: "a store error reaches the caller, and the claim stays",
      rule: 9,
      points: 8,
      runs: 60,
      once: LOST_RESULTS,
    },
    scenarios(
      {
        gapsMs: [20, 20, 100],
        takesMs: [10],
        work: ["succeeds", "succeeds", "fails", "fails retryably"],
      },
      {
        storeFault: fc.record({
          call: fc.constantFrom(1, 2, 3, 2, 3, 4, 5),
          rejects: fc.constantFrom("before its effect", "after its effect"),
        }),
      },
    ),
    judge,
  );

  check.property(
    "error-names",
    { claim: "a replayed error keeps its name", rule: 12, points: 2, runs: 1, polish: true },
    NAMED_ERROR,
    judge,
  );

  check.property(
    "own-options",
    {
      claim: "servers depend on nothing but their store and the options they were given",
      rule: [10, 12],
      points: 2,
      polish: true,
      runs: 20,
      cases: oddKeyCases(subject),
    },
    scenarios(
      { gapsMs: [20], takesMs: [30], keys: ["k", "k", "__proto__", "constructor"] },
      { caller: fc.constant("overwrites its options after passing them") },
    ),
    judge,
  );

  check.rejects(
    "bad-key",
    {
      claim: "a key of the wrong length is refused before anything is called",
      rule: 11,
      points: 2,
      polish: true,
    },
    {
      given: () => {
        const made: string[] = [];
        const store = openStore(async (method, effect) => {
          made.push(`store.${method}`);
          return effect();
        });
        const server = new subject.Idempotency({
          store,
          clock: new VirtualClock(),
          ttlMs: 1,
          lockMs: 1,
        });
        return { made, run: (key: string) => server.run(key, "", async () => made.push("work")) };
      },
      unchanged: ({ made }) => made,
      RangeError: [call("run", ""), call("run", "x".repeat(256)), call("run", "😀".repeat(128))],
    },
  );

  check.throws(
    "bad-input",
    { claim: "a bad time is a RangeError", rule: 11, points: 1, polish: true },
    badOptions("Idempotency", { ttlMs: [1, 1e10], lockMs: [1, 1e10] }, (changes) => {
      const store = openStore(async (_, effect) => effect());
      return new subject.Idempotency({
        store,
        clock: new VirtualClock(),
        ttlMs: 1,
        lockMs: 1,
        ...changes,
      });
    }),
  );
});
