/** Judges `bulkhead` by the rules in katas/resilience/bulkhead/README.md. */
import { badOptions, defineSpec, equal, fail } from "kata/harness";
import { asyncSystem, leavesNothing, type Referee } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/bulkhead/stub.ts";
import { abortCases, crowdCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveBulkhead } from "./model.ts";
import { openBulkhead } from "./system.ts";

const releasesSignals: Referee<inputs.Setup> =
  () =>
  ({ requests, listeners }) => {
    for (const [name, count] of listeners) {
      if (requests.some(({ state, args }) => state === "pending" && args[1] === name)) continue;
      equal(count, 0, `listeners on signal "${name}", whose calls have all settled`);
    }
  };

defineSpec<typeof Stub>("bulkhead", ({ Bulkhead, BulkheadFullError, QueueTimeoutError }, check) => {
  const bulkhead = asyncSystem({ Bulkhead, BulkheadFullError, QueueTimeoutError }, openBulkhead, {
    mustReject: true,
  });
  const likeNaive = bulkhead.against({ Bulkhead: NaiveBulkhead });
  // A model would double the time that the crowd takes.
  const allThrow = bulkhead.refereedBy(() => ({ settled }) => {
    const odd = settled.find(({ args, outcome }) => args[0] === "throws" && outcome !== "B failed");
    if (odd) fail(odd.name, 'rejects with "B failed"', odd.status);
  });

  check.timeline(
    "matches-model",
    {
      claim: "the bulkhead behaves like a count of slots and a plain queue",
      rule: [1, 2, 3, 4, 5, 6],
      points: 20,
      runs: 4,
    },
    inputs.mixed,
    likeNaive,
  );

  check.timeline(
    "never-exceeds",
    {
      claim: "calls fill the slots, then the queue, and the rest are refused",
      rule: 1,
      points: 13,
      runs: 10,
      cases: crowdCases({ Bulkhead }),
    },
    inputs.bursts,
    likeNaive,
  );

  check.timeline(
    "slot-not-leaked",
    {
      claim: "however a task ends, its caller gets the outcome and its slot is released",
      rule: [2, 3],
      points: 15,
      runs: 10,
      // No rule states a time, and the crowd is slow on a busy machine.
      limitMs: 20_000,
    },
    inputs.endings,
    { play: (script) => (script === inputs.CROWD ? allThrow : likeNaive).play(script) },
  );

  check.timeline(
    "fifo-start",
    {
      claim:
        "tasks start in the order of their calls, even if a new call comes just as a slot is released",
      rule: 4,
      points: 15,
      runs: 10,
    },
    inputs.overtakers,
    likeNaive,
  );

  check.timeline(
    "queue-timeout",
    {
      claim: "a call that has waited maxWaitMs leaves the queue and never starts",
      rule: 5,
      points: 12,
      runs: 15,
    },
    inputs.timeouts,
    likeNaive,
  );

  check.timeline(
    "abort",
    {
      claim: "an abort ends a wait, but not a running task",
      rule: 6,
      points: 12,
      runs: 12,
      cases: abortCases({ Bulkhead }),
    },
    inputs.aborts,
    likeNaive,
  );

  check.timeline(
    "no-residue",
    { claim: "settled calls leave no listeners and no timers", rule: 8, points: 5, runs: 6 },
    inputs.leftovers,
    bulkhead.against({ Bulkhead: NaiveBulkhead }, releasesSignals, leavesNothing),
  );

  check.timeline(
    "nesting",
    { claim: "a task may call run", rule: 7, points: 3, runs: 6, polish: true },
    inputs.nested,
    likeNaive,
  );

  check.rudeCaller(
    "reads-options-once",
    {
      claim: "changing the options afterwards has no effect",
      rule: 9,
      points: 2,
      polish: true,
      runs: 5,
    },
    inputs.timeouts,
    { ...bulkhead, except: ["arguments", "results"] },
  );

  const good = { scheduler: new VirtualScheduler(), maxConcurrent: 1, maxQueued: 1, maxWaitMs: 1 };
  check.throws(
    "bad-input",
    { claim: "an option out of range is a RangeError", rule: 9, points: 3, polish: true },
    badOptions(
      "Bulkhead",
      { maxConcurrent: [1, 1e6], maxQueued: [0, 1e6], maxWaitMs: [0, 1e9] },
      (changes) => new Bulkhead({ ...good, ...changes }),
    ).filter(({ call }) => !call.includes("maxWaitMs: Infinity")),
  );
});
