/** Timelines for `distributed-cache`, and the failures that chance would rarely bring. */
import { arg, awkward, call, FRAGILE_TEXT, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";

export interface Setup {
  /** They are called n1, n2 and so on. */
  readonly servers: number;
  readonly replicas: number;
  readonly tombstoneMs: number;
  readonly dropsExpired?: boolean;
  /** Server calls run until a step settles them. Otherwise they answer at once. */
  readonly isSlow?: boolean;
}

const key = arg.key(["a", "b", "a", "a"], []);
const id = ["n1", "n2", "n3"];
const ids = [["n1"], [], ["n2"], [], ["n3"], ["n1", "n2"]];

export const outages = timelines<Setup>({
  setup: {
    servers: arg.wide(arg.oneOf([2, 3, 1], [0]), awkward.count(3, 7)),
    replicas: arg.wide([2, 1, 3], awkward.count(1, 7)),
    tombstoneMs: arg.wide([1_000, 50], awkward.timeMs(1, 2 ** 40)),
    dropsExpired: arg.optional([true]),
  },
  writes: {
    set: [
      6,
      key,
      arg.value(["v1", "v2", FRAGILE_TEXT], [""]),
      arg.integer(1, 2 ** 40, [100, 1_000, 50]),
    ],
    outage: [6, ids, arg.optional([["n1"], ["n2"]])],
    delete: [2, key],
    wipe: [1, id],
    addServer: [1, id],
    removeServer: [1, id],
  },
  reads: { get: [8, key] },
  waitsMs: [50, 49, 1],
  maxSize: 20,
  historySteps: 340,
});

const PAIR = { servers: 2, replicas: 2, tombstoneMs: 1_000 };
const set = (value: string, ttlMs = 100, on = "a"): Step => call("set", on, value, ttlMs);
const down = (...which: string[]): Step => call("outage", which);
const [get, erase, heal, { wait }] = [call("get", "a"), call("delete", "a"), down(), event];

/** Each story once for each of the two owners as `it`. */
function eitherOwner(stories: (it: string, other: string) => Step[][]): Script<Setup, Step>[] {
  return [...stories("n1", "n2"), ...stories("n2", "n1")].map((steps) => ({ setup: PAIR, steps }));
}

export const LOSSES = eitherOwner((it, other) => [
  [set(""), call("wipe", it), get, call("wipe", other), get],
  [down(it), set("v1"), get, erase, get],
  [set("v1"), down(it, other), get, set("v2"), erase, heal, get],
  [call("removeServer", it), call("removeServer", other), get, set("v1"), erase],
]);

export const COMEBACKS = eitherOwner((it, other) => [
  // An owner misses a write and comes back. After one get, it no longer needs the other.
  ...[set("v2"), erase].map((write) => [set("v1"), down(it), write, heal, get, down(other), get]),
  // It misses a set after a delete, so its tombstone is the older entry.
  [set("v1"), erase, down(it), set("v2"), heal, get],
  // A set that was rejected has reached it, and must lose to the next one.
  [call("outage", [other], [it]), set("v1"), down(it), set("v2"), heal, get],
  // Versions compare as numbers: 10 is above 9.
  [...Array<Step>(9).fill(set("v1")), down(it), set("v2"), heal, get],
  // Versions outlast the servers.
  [
    set("v1"),
    set("v2"),
    ...[it, other].map((name) => call("removeServer", name)),
    call("addServer", it),
    set("v3"),
    call("addServer", other),
    get,
  ],
  // They also outlast a delete and the expiry of its tombstone.
  [set("v1"), set("v2", 5_000), down(it), erase, wait(1_000), get, set("v3"), heal, get],
]);

export const EXPIRIES = eitherOwner((it, other) => [
  [wait(10), set("v1", 2 ** 32), wait(2 ** 32 - 1), get, wait(1), get],
  // A repaired copy expires with the original.
  [set("v1"), call("wipe", it), wait(99), get, down(other), wait(1), get],
  // A newer entry that has expired still hides an older one that has not.
  [set("v1", 500), down(it), set("v2", 10), heal, wait(10), get],
  // A tombstone is repaired for as long as it lasts.
  ...[999, 1_000].map((ms) => [
    set("v1", 5_000),
    down(it),
    erase,
    heal,
    wait(ms),
    get,
    down(other),
    get,
  ]),
]);

export const ODD_KEY = { setup: PAIR, steps: ["constructor", ""].map((it) => call("get", it)) };

const [stores, drops] = [event.resolve("write"), event.reject("write")];
const [answers, fails] = [event.resolve("read"), event.reject("read")];
const leaves = call("removeServer", "n1");
/** n1 has missed "v1", and both have answered a get. */
const repairing = [set("v1"), drops, stores, get, answers, answers];
const crowd = Array.from({ length: 260 }, (_, i) => [event.sameTick, set("v1", 100, `k${i}`)]);
/** Three owners hold two versions and nothing, in each order. One repair fails while the other is running. */
const threeOwners = [0, 1, 2].flatMap((older) =>
  [0, 1, 2].map((newer) => ({
    setup: { ...PAIR, servers: 3, replicas: 3, isSlow: true },
    steps: [
      ...[older, newer].flatMap((pick, i) => [
        set(`v${i + 1}`),
        event.resolve("write", pick),
        drops,
        drops,
      ]),
      get,
      answers,
      answers,
      answers,
      erase,
      drops,
    ],
  })),
);

export const overlaps = outages.only("set", "get", "delete", "addServer", "removeServer").with({
  setup: { isSlow: [true] },
  ports: { read: { weight: 14 }, write: { weight: 14, answersLate: true } },
  stories: [
    [set("v1"), set("v2"), drops, drops, get],
    [set("v1"), set("v2"), stores, stores, set("v3"), set("v4", 100, "b")],
    // A repair that is still on its way would land on top of the next set.
    [...repairing, set("v2")],
    [...repairing, drops],
    // The owner that did not answer may have something newer, and must be left alone.
    [set("v1"), stores, stores, set("v2"), stores, drops, get, fails, answers],
    // Time and membership count when a call's turn comes, and then no longer.
    [set("v1"), set("v2"), wait(50), leaves],
    [set("v1"), drops, stores, get, leaves],
    [set("v1"), stores, stores, get, answers, wait(100), answers],
    [leaves, ...crowd.flat(), call("get", "k0")],
    [...repairing, wait(100), stores],
    // An older entry is repaired even if only its version differs.
    [set("v1"), stores, stores, ...repairing],
  ]
    .map((steps) => ({ setup: { ...PAIR, isSlow: true }, steps }))
    .concat(threeOwners),
});
