/** Judges `micro-batcher` by the rules in katas/case-studies/micro-batcher/README.md. */
import fc from "fast-check";
import { badOptions, defineSpec } from "kata/harness";
import { asyncSystem, leavesNothing, type Timeline } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/micro-batcher/stub.ts";
import { resultCases, slotCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveBatcher } from "./model.ts";

const answer = (items: unknown[]): unknown[] =>
  items.map((item) => (typeof item === "string" ? item.toLowerCase() : item));

function openBatcher(it: typeof Stub, setup: inputs.Setup, t: Timeline): object {
  const run = t.port<[unknown[]], unknown[]>("run", { effect: answer });
  const batcher = new it.MicroBatcher({ ...setup, scheduler: t.scheduler, run });
  t.watch("waiting", () => batcher.waiting);
  return {
    submit: (item: unknown, abortable?: string) =>
      batcher.submit(item, abortable === undefined ? undefined : t.signal(String(item))),
  };
}

defineSpec<typeof Stub>("micro-batcher", ({ MicroBatcher, QueueFullError }, check) => {
  const batcher = asyncSystem({ MicroBatcher, QueueFullError }, openBatcher);
  const likeNaive = batcher.against({ MicroBatcher: NaiveBatcher });

  check.timeline(
    "full-or-due",
    {
      claim: "with a slot free, a batch starts when it is full or its oldest item is due",
      rule: [1, 2],
      points: 18,
      runs: 10,
    },
    inputs.idle,
    likeNaive,
  );

  check.timeline(
    "busy-server",
    {
      claim: "a batch waits for a slot, and takes the oldest items that wait by then",
      rule: [1, 2, 3],
      points: 24,
      runs: 15,
      cases: slotCases({ MicroBatcher }),
    },
    inputs.busy,
    likeNaive,
  );

  check.timeline(
    "own-result",
    {
      claim: "however a batch ends, each caller gets its own outcome and the slot comes free",
      rule: [2, 3, 4],
      points: 14,
      runs: 10,
      cases: resultCases({ MicroBatcher }),
    },
    inputs.endings,
    likeNaive,
  );

  check.timeline(
    "full-queue",
    { claim: "an item that finds the queue full is refused", rule: 5, points: 8, runs: 8 },
    inputs.overloads,
    likeNaive,
  );

  check.timeline(
    "abort",
    { claim: "an abort ends a wait, but not a running batch", rule: 6, points: 12, runs: 10 },
    inputs.aborts,
    likeNaive,
  );

  check.timeline(
    "matches-model",
    {
      claim: "the batcher behaves like one plain queue in front of its slots",
      rule: [1, 2, 3, 4, 5, 6],
      points: 15,
      runs: 5,
    },
    inputs.mixed,
    likeNaive,
  );

  const polish = { rule: 8, points: 3, polish: true };
  check.timeline(
    "no-residue",
    { claim: "settled calls leave no timers and no listeners", ...polish, runs: 6 },
    inputs.leftovers,
    batcher.refereedBy(leavesNothing),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "changed options and other batchers have no effect", ...polish, runs: 2 },
    fc.constantFrom(3, 4).map(inputs.queued),
    { ...batcher, except: ["arguments", "results"] },
  );

  const limits = { maxBatch: 1, maxWaitMs: 1, maxInFlight: 1, maxQueue: 1 };
  const good = { ...limits, scheduler: new VirtualScheduler(), run: async () => [] };
  check.throws(
    "bad-input",
    { claim: "an option out of range is a RangeError", ...polish },
    badOptions(
      "MicroBatcher",
      { maxBatch: [1, 1_000], maxWaitMs: [0, 60_000], maxInFlight: [1, 100], maxQueue: [1, 1_000] },
      (changes) => new MicroBatcher({ ...good, ...changes }),
    ),
  );
});
