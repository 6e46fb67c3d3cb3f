/** Judges `event-bus` by the rules in katas/messaging/event-bus/README.md. */
import { defineSpec, equal, notIntegersIn, throws } from "kata/harness";
import { asyncSystem, play, type Referee } from "kata/harness/async";
import type * as Stub from "../../../katas/messaging/event-bus/stub.ts";
import { crowdCases, departureCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveBus } from "./model.ts";
import { openBus } from "./system.ts";

const noTimersWhenIdle: Referee<inputs.Setup> = () => {
  let isIdle = false;
  return ({ requested, settled, timers }) => {
    if (settled.some(({ method }) => method === "idle")) isIdle = true;
    if (requested.some(({ method }) => method.startsWith("publish"))) isIdle = false;
    if (isIdle) equal(timers, 0, "timers that are still set, although the bus is idle");
  };
};

defineSpec<typeof Stub>("event-bus", ({ EventBus }, check) => {
  const likeNaive = asyncSystem({ EventBus }, openBus, {
    ignores: ["unsubscribe", "unsubscribeAgain"],
  }).against({ EventBus: NaiveBus }, noTimersWhenIdle);

  check.timeline(
    "matches-model",
    {
      claim: "a key's events run in order, and a free slot goes to the oldest event that may start",
      rule: [1, 2, 3, 4],
      points: 25,
      runs: 10,
    },
    inputs.mixed,
    likeNaive,
  );

  check.timeline(
    "isolation",
    {
      claim: "each handler gets its own types once, at its own pace",
      rule: 1,
      points: 12,
      runs: 12,
    },
    inputs.neighbours,
    likeNaive,
  );

  check.timeline(
    "retry-and-dead-letter",
    {
      claim: "a failed event backs off without its slot, blocks its key, and ends as a dead letter",
      rule: [2, 3, 4, 5],
      points: 22,
      runs: 15,
      cases: crowdCases({ EventBus }),
    },
    inputs.failures,
    likeNaive,
  );

  check.timeline(
    "timeouts",
    {
      claim: "a slow attempt fails at its timeout, and its late ending is ignored",
      rule: 6,
      points: 10,
      runs: 10,
    },
    inputs.timeouts,
    likeNaive,
  );

  check.timeline(
    "idle",
    {
      claim: "idle resolves when the last work is done, and no timer is left",
      rule: 8,
      points: 10,
      runs: 12,
    },
    inputs.lulls,
    likeNaive,
  );

  check.timeline(
    "unsubscribe",
    {
      claim: "a handler gets nothing from before it came, and does nothing after it left",
      rule: [1, 7, 8],
      points: 8,
      runs: 10,
    },
    inputs.departures,
    likeNaive,
  );

  check.vector(
    "reentrancy",
    {
      claim: "a handler may publish, or unsubscribe itself",
      rule: [1, 7],
      points: 4,
      cases: departureCases({ EventBus }),
    },
    inputs.REENTRANT,
    likeNaive.play,
  );

  check.timeline(
    "own-options",
    {
      claim: "changing options or dead letters does not affect the bus",
      rule: 9,
      points: 3,
      runs: 5,
      polish: true,
    },
    inputs.overwritten,
    likeNaive,
  );

  check.timeline(
    "hostile-keys",
    { claim: "any string is a key or a name", rule: 11, points: 2, runs: 2, polish: true },
    inputs.hostile,
    likeNaive,
  );

  check.vector(
    "timeout-message",
    {
      claim: 'the error of a timeout has the message "timeout"',
      rule: 11,
      points: 1,
      polish: true,
    },
    [inputs.TIMED_OUT],
    asyncSystem({ EventBus }, (it, setup: inputs.Setup, t) =>
      openBus(it, setup, t, { showsMessages: true }),
    ).against({ EventBus: NaiveBus }).play,
  );

  const usual = { name: "mail", types: ["order"], concurrency: 2, retries: 0, backoffMs: 10 };
  const ranges = {
    concurrency: [1, 1_000],
    retries: [0, 20],
    backoffMs: [1, 1e9],
    timeoutMs: [1, 1e9],
  } as const;
  const badChanges = [
    { name: "stock" },
    { types: [] },
    ...Object.entries(ranges).flatMap(([name, [min, max]]) =>
      notIntegersIn(min, max).map((value) => ({ [name]: value })),
    ),
  ];
  check.vector(
    "bad-input",
    {
      claim: "bad options are a RangeError, and subscribe nobody",
      rule: 10,
      points: 3,
      polish: true,
    },
    badChanges,
    async (changes) => {
      const told: string[] = [];
      await play(({ scheduler }) => {
        const bus = new EventBus(scheduler);
        bus.on({ ...usual, name: "stock" }, () => void told.push("stock"));
        throws(
          () => bus.on({ ...usual, ...changes }, () => void told.push("refused")),
          "RangeError",
          "on",
        );
        bus.on(usual, () => void told.push("mail"));
        bus.publish({ type: "order", key: "a", data: null });
      });
      equal(told.sort(), ["mail", "stock"], "who gets the next event");
    },
  );
});
