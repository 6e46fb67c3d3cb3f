/** Scripts of calls for `presence-tracker`. Most steps fall on or beside a deadline. */
import { arg, awkward, call, callAt, scripts, type Step } from "kata/harness";
import type { Setup } from "./player.ts";

const user = arg.key(["ana", "ben"], ["Ana", "10", "é"]);
const device = arg.wide(["phone", "laptop"], awkward.key());
const WATCHERS = ["w1", "w2", "w3"];
const LISTENERS = ["L1", "L2", "L3", "L4"];
const USUAL = { ttlMs: 10, graceMs: 5 };

const beat = (atMs: number, from = "phone"): Step => callAt(atMs, "heartbeat", "ana", from);
const close = (atMs: number, from = "phone"): Step => callAt(atMs, "disconnect", "ana", from);
const many = (make: (i: number) => Step): Step[] => Array.from({ length: 300 }, (_, i) => make(i));

export const mixed = scripts<Setup>({
  setup: { ttlMs: arg.integer(1, 1e10, [10, 5]), graceMs: arg.integer(0, 1e10, [5, 0, 1, 20]) },
  writes: {
    heartbeat: [6, user, device],
    disconnect: [4, user, device],
    subscribe: [1, WATCHERS, user],
    unsubscribe: [1, LISTENERS],
  },
  reads: { get: [4, user], onlineCount: [2] },
  gapsMs: [0, 0, 0, 1, 4, 5, 10],
  historySteps: 400,
  maxSize: 300,
  stories: [
    // A late goodbye, and one device that leaves before the other.
    [beat(0), close(10), callAt(14, "get", "ana"), callAt(15, "get", "ana")],
    [
      beat(0),
      beat(4, "laptop"),
      close(5, "laptop"),
      callAt(14, "get", "ana"),
      callAt(15, "get", "ana"),
    ],
    // Many users, and one user with many devices and watchers.
    [
      ...many((i) => callAt(0, "subscribe", `w${i}`, "ana")),
      ...many((i) => callAt(0, "subscribe", "w", `u${i}`)),
      ...many((i) => callAt(0, "heartbeat", `u${i}`, "phone")),
      ...many((i) => beat(0, `d${i}`)),
      ...many((i) => close(1, `d${i + 1}`)),
      ...[14, 15].map((atMs) => callAt(atMs, "onlineCount")),
    ],
  ].map((steps) => ({ setup: USUAL, steps })),
});

const onlyAna = mixed.only("heartbeat", "disconnect").with({
  writes: { heartbeat: [6, ["ana"], device], disconnect: [4, ["ana"], device] },
  reads: { wait: [3] },
});

export const watched = onlyAna.with({ setup: { watchers: [["w1", "w2"]] } });

export const timed = onlyAna.with({ reads: { wait: [0], pendingTimers: [6] } });

export const early = mixed.only("heartbeat", "disconnect", "get", "onlineCount").with({
  setup: { watchers: [["w1"]], beforeTimers: [true] },
  reads: { wait: [1] },
  stories: [beat(15), callAt(15, "get", "ana"), callAt(15, "onlineCount")].map((step) => ({
    setup: { ...USUAL, watchers: ["w1"], beforeTimers: true },
    steps: [beat(0), step, callAt(15, "wait")],
  })),
});

export const subscriptions = watched.with({
  writes: { subscribe: [5, WATCHERS, ["ana"]], unsubscribe: [3, LISTENERS] },
});

const ACTIONS = [
  ...["heartbeat", "disconnect"].map((method) => call(method, "ana", "phone")),
  ...WATCHERS.map((watcher) => call("subscribe", watcher, "ana")),
  ...["L1", "L2"].map((name) => call("unsubscribe", name)),
  call("get", "ana"),
  call("throw"),
  call("changeItsArgument"),
];
/** With a grace period, so that no listener runs while an expiry is due. */
export const busyListeners = onlyAna.with({
  setup: { graceMs: [5, 1], watchers: [WATCHERS] },
  writes: { onNextCall: [10, LISTENERS, ACTIONS] },
  // Each action, when the user goes online and when they go offline.
  stories: ACTIONS.flatMap((action) =>
    [0, 1].map((at) => ({
      setup: { ...USUAL, watchers: WATCHERS },
      steps: [beat(0), callAt(40, "wait")].toSpliced(at, 0, callAt(0, "onNextCall", "L1", action)),
    })),
  ),
});

/** Glued together, with or without a separator, some of these pairs look alike. */
const [oddUser, oddDevice] = [
  arg.key(["a", "a:b", "ab", "__proto__"], []),
  ["b:c", "bc", "c", "__proto__"],
];
export const oddIds = mixed.with({
  writes: {
    heartbeat: [6, oddUser, oddDevice],
    disconnect: [4, oddUser, oddDevice],
    subscribe: [2, oddDevice, oddUser],
  },
  reads: { get: [4, oddUser] },
});
