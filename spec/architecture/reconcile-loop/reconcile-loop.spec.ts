/** Judges `reconcile-loop` by the rules in katas/architecture/reconcile-loop/README.md. */
import {
  arg,
  awkward,
  badOptions,
  call,
  defineSpec,
  drainMicrotasks,
  equal,
  within,
} from "kata/harness";
import { asyncSystem, event, timelines } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/architecture/reconcile-loop/stub.ts";
import { retryCases } from "./cases.ts";
import { NaiveController } from "./model.ts";

type Setup = Pick<Stub.ControllerOptions, "workers" | "baseMs" | "maxMs">;

const setup = { workers: 1, baseMs: 10, maxMs: 35 };
const mixed = timelines<Setup>({
  setup: {
    workers: arg.wide([1, 2, 3], awkward.count(1, 9)),
    baseMs: arg.wide([10, 1, 35], awkward.count(1, 35)),
    maxMs: arg.wide([35, 1_000], awkward.count(35, 1e10)),
  },
  writes: { enqueue: [6, arg.key()] },
  reads: {},
  ports: { reconcile: { throws: true } },
  waitsMs: [10, 9, 1, 20],
});
const enqueue = call("enqueue", "a");
const fails = event.reject("reconcile");
const succeeds = event.resolve("reconcile");

defineSpec<typeof Stub>("reconcile-loop", ({ Controller }, check) => {
  const controller = asyncSystem({ Controller }, (it, options: Setup, t) => {
    const forModel = { onTie: () => t.stop() };
    const made = new it.Controller({
      ...options,
      ...forModel,
      scheduler: t.scheduler,
      reconcile: t.port("reconcile"),
    });
    return {
      enqueue: (key: string) => {
        made.enqueue(key);
      },
    };
  });
  const likeNaive = controller.against({ Controller: NaiveController });

  check.timeline(
    "no-overlap",
    {
      claim: "a key never runs twice at once, and runs never outnumber workers",
      rule: [1, 3],
      points: 20,
      swarmRuns: 0,
      runs: 40,
    },
    mixed.withoutSweep(),
    controller.refereedBy(({ workers }) => ({ running }) => {
      const keys = running.map(({ args }) => args[0]);
      equal(keys, [...new Set(keys)], "the keys that are running");
      within(keys.length, 0, workers, "the number of runs");
    }),
  );

  check.vector(
    "converges",
    {
      claim: "a reconcile that starts one replica and enqueues its key reaches the goal",
      rule: 3,
      points: 15,
    },
    [{ desired: 3 }, { desired: 400 }],
    async ({ desired }) => {
      let replicas = 0;
      let starting = 0;
      let maxStarting = 0;
      const made = new Controller({
        ...setup,
        workers: 2,
        scheduler: new VirtualScheduler(),
        reconcile: async (key) => {
          if (replicas >= desired || maxStarting > 1) return;
          maxStarting = Math.max(maxStarting, ++starting);
          made.enqueue(key);
          await Promise.resolve();
          starting -= 1;
          replicas += 1;
        },
      });
      made.enqueue("web");
      await drainMicrotasks();
      equal(maxStarting, 1, "the most runs at once");
      equal(replicas, desired, "replicas once the controller is quiet");
    },
  );

  check.timeline(
    "backoff",
    {
      claim: "retries slow down until a success, and an event skips the wait",
      rule: [4, 5],
      points: 25,
      cases: retryCases({ Controller }),
      runs: 20,
    },
    mixed.with({
      writes: { enqueue: [2, ["a"]] },
      stories: [
        [enqueue, fails, event.wait(10), succeeds, enqueue, fails, event.wait(10)],
        [enqueue, fails, enqueue, succeeds, event.wait(10)],
        [enqueue, fails, event.wait(10), enqueue, succeeds, fails, event.wait(10)],
        [enqueue, enqueue, fails, fails, event.wait(19), event.wait(1)],
        [
          enqueue,
          ...Array.from({ length: 40 }, () => [fails, event.wait(34), event.wait(1)]).flat(),
        ],
      ].map((steps) => ({ setup, steps })),
    }),
    likeNaive,
  );

  check.timeline(
    "matches-model",
    {
      claim: "every event is followed by a run, in order, and none is wasted",
      rule: [1, 2, 3, 4, 5],
      points: 32,
      swarmRuns: 25,
    },
    mixed,
    likeNaive,
  );

  check.throws(
    "bad-input",
    { claim: "an option out of range is a RangeError", rule: 7, points: 4, polish: true },
    badOptions(
      "Controller",
      { workers: [1, Infinity], baseMs: [1, 35], maxMs: [10, Infinity] },
      (changes) =>
        new Controller({
          ...setup,
          scheduler: new VirtualScheduler(),
          reconcile: async () => {},
          ...changes,
        }),
    ),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a controller", rule: 7, points: 4, runs: 15, polish: true },
    mixed.withoutSweep(),
    controller,
  );
});
