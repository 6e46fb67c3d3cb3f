/** Properties of `presence-tracker`. Rule numbers refer to its README.md. */
import {
  call,
  construct,
  defineSpec,
  hoursApart,
  longScripts,
  notIntegersIn,
  type Player,
  verbatim,
} from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/presence-tracker/stub.ts";
import {
  busyScripts,
  crowd,
  earlyScripts,
  listenerScripts,
  oddIdScripts,
  readScripts,
  subscriptionScripts,
  watchedScripts,
} from "./inputs.ts";
import { NaiveTracker } from "./model.ts";
import { play, type Setup, type Step } from "./player.ts";

defineSpec<typeof Stub>("presence-tracker", ({ PresenceTracker }, check) => {
  const likeNaive = {
    subject: (setup: Setup) => play(PresenceTracker, setup),
    model: (setup: Setup) => play(NaiveTracker, setup),
  };

  check.model(
    "matches-model",
    {
      claim: "get and onlineCount match a tracker that remembers every device",
      rule: [1, 2, 3],
      points: 30,
      runs: 150,
    },
    readScripts,
    likeNaive,
  );

  check.model(
    "notifies-changes",
    {
      claim: "listeners hear each change once, when it happens, and nothing else",
      rule: [2, 4],
      points: 20,
      runs: 50,
      once: [longScripts(busyScripts), hoursApart(busyScripts), crowd],
    },
    watchedScripts,
    likeNaive,
  );

  check.model(
    "before-the-timer",
    { claim: "a deadline counts even if its timer has not run yet", rule: 5, points: 10, runs: 80 },
    earlyScripts,
    likeNaive,
  );

  check.model(
    "subscriptions",
    {
      claim: "subscribing again replaces, and unsubscribing ends only its own",
      rule: 6,
      points: 10,
      runs: 80,
    },
    subscriptionScripts,
    likeNaive,
  );

  check.model(
    "busy-listeners",
    {
      claim: "listeners that throw or call the tracker disturb nobody",
      rule: [6, 7],
      points: 10,
      runs: 60,
    },
    listenerScripts,
    likeNaive,
  );

  const idleTimers = (setup: Setup): Player<Step> => {
    const scheduler = new VirtualScheduler();
    const [subject, model] = [play(PresenceTracker, setup, scheduler), play(NaiveTracker, setup)];
    return (step) => {
      subject(step);
      model(step);
      const { returned } = model({ ...step, method: "onlineCount", args: [] }) as {
        returned: number;
      };
      return { timersWithNobodyOnline: returned === 0 ? scheduler.pending : 0 };
    };
  };
  check.model(
    "no-idle-timers",
    { claim: "while nobody is online, no timer is pending", rule: 8, points: 5, runs: 60 },
    readScripts,
    { subject: idleTimers, model: () => () => ({ timersWithNobodyOnline: 0 }) },
  );

  check.model(
    "any-ids",
    { claim: "users and devices are told apart, whatever their IDs", rule: 9, points: 5, runs: 30 },
    oddIdScripts,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a tracker", rule: 9, points: 5, runs: 12 },
    busyScripts,
    { exports: { PresenceTracker }, subject: (lent, setup) => play(lent.PresenceTracker, setup) },
  );

  const valid = { scheduler: new VirtualScheduler(), ttlMs: 10, graceMs: 0 };
  const listener = Object.assign(() => {}, verbatim("listener"));
  check.refuses(
    "bad-input",
    {
      claim: "a bad option or an empty ID is a RangeError and changes nothing",
      rule: 10,
      points: 5,
    },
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
