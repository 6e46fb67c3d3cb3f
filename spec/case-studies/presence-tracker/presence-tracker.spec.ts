/** Properties of `presence-tracker`. Rule numbers refer to its README.md. */
import { call, construct, defineSpec, equal, notIntegersIn, system, verbatim } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/presence-tracker/stub.ts";
import { listenerCases, crowdCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveTracker } from "./model.ts";
import { openTracker } from "./player.ts";

defineSpec<typeof Stub>("presence-tracker", ({ PresenceTracker }, check) => {
  const trackers = system({ PresenceTracker }, openTracker, {
    ignores: ["heartbeat", "disconnect", "unsubscribe"],
  });
  const likeNaive = trackers.against({ PresenceTracker: NaiveTracker });

  check.model(
    "matches-model",
    {
      claim: "answers match a tracker that forgets nothing",
      rule: [1, 2, 3],
      points: 40,
      runs: 40,
      swarmRuns: 100,
    },
    inputs.mixed,
    likeNaive,
  );

  check.model(
    "notifies-changes",
    {
      claim: "listeners hear each change once, when it happens",
      rule: [2, 4],
      points: 27,
      runs: 40,
      cases: crowdCases({ PresenceTracker }),
    },
    inputs.watched,
    likeNaive,
  );

  check.model(
    "subscriptions",
    {
      claim: "subscribing again replaces; unsubscribing ends one",
      rule: 6,
      points: 12,
      runs: 40,
      cases: listenerCases({ PresenceTracker }),
    },
    inputs.subscriptions,
    likeNaive,
  );

  check.referee(
    "no-idle-timers",
    { claim: "while nobody is online, no timer is pending", rule: 8, points: 8, runs: 50 },
    inputs.timed,
    trackers.refereedBy((setup) => {
      const naive = likeNaive.model(setup);
      return (step, answer) => {
        naive(step);
        if (step.method === "pendingTimers" && naive(call("onlineCount")) === 0)
          equal(answer, 0, "");
      };
    }),
  );

  check.model(
    "before-the-timer",
    {
      claim: "a deadline counts before its timer has run",
      rule: 5,
      points: 3,
      runs: 30,
      polish: true,
    },
    inputs.early,
    likeNaive,
  );

  check.model(
    "busy-listeners",
    {
      claim: "a listener cannot disturb the others",
      rule: [6, 7, 9],
      points: 4,
      runs: 20,
      polish: true,
    },
    inputs.busyListeners,
    likeNaive,
  );

  check.model(
    "any-ids",
    { claim: "no ID is special", rule: 9, points: 2, runs: 15, polish: true },
    inputs.oddIds,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a tracker", rule: 9, points: 2, runs: 12, polish: true },
    inputs.mixed,
    trackers,
  );

  const valid = { scheduler: new VirtualScheduler(), ttlMs: 10, graceMs: 0 };
  const listener = Object.assign(() => {}, verbatim("listener"));
  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and changes nothing", rule: 10, points: 2, polish: true },
    {
      given: () => new PresenceTracker({ ...valid, scheduler: new VirtualScheduler() }),
      unchanged: (tracker) => [tracker.get("ana"), tracker.onlineCount()],
      RangeError: [
        call("heartbeat", "", "phone"),
        call("heartbeat", "ana", ""),
        call("disconnect", "", "phone"),
        call("disconnect", "ana", ""),
        call("get", ""),
        call("subscribe", "", "ana", listener),
        call("subscribe", "ben", "", listener),
      ],
    },
    {
      given: () => ({ PresenceTracker }),
      RangeError: [
        ...notIntegersIn(1, Infinity).map((ttlMs) => ({ ...valid, ttlMs })),
        ...notIntegersIn(0, Infinity).map((graceMs) => ({ ...valid, graceMs })),
      ].map((options) => construct("PresenceTracker", options)),
    },
  );
});
