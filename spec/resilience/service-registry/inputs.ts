/** Scripts of calls for `service-registry`. */
import {
  arg,
  call,
  FRAGILE_TEXT,
  FRAGILE_URL,
  scripts,
  type Script,
  type Step,
} from "kata/harness";
import type { Instance } from "../../../katas/resilience/service-registry/stub.ts";

export interface Setup {
  readonly timersAreLate?: boolean;
  /** The caller overwrites its options, and listeners their snapshots. */
  readonly isRude?: boolean;
}

export const A: Instance = { service: "s", instanceId: "a", address: "x" };
const id = arg.key(["a", "b", "B"], ["10", "9", "é"]);
const age = arg.optional([1]);
const VARIANTS: Partial<Instance>[] = [
  { address: "y" },
  { metadata: {} },
  { metadata: { zone: "" } },
  { metadata: { zone: "1" } },
  { metadata: { zone: "1", tier: "2" } },
  { metadata: { tier: "2", zone: "1" } },
  { metadata: { zone1: "" } },
  { metadata: { zone: "2", tier: "1" } },
  ...["X", "x ", "x:80", FRAGILE_URL].map((address) => ({ address })),
  { metadata: { zone: FRAGILE_TEXT } },
];
const ttlMs = arg.integer(1, 2 ** 40, [10, 20, 1]);
const more = arg.optional(
  arg.oneOf(
    [{ service: "t" }, { address: "y" }],
    [{ address: "" }, ...["S", "ss", "s "].map((service) => ({ service }))],
  ),
);
const story = (...steps: Step[]): Script<Setup, Step> => ({ setup: {}, steps });

export const mixed = scripts<Setup>({
  writes: {
    register: [6, id, ttlMs, more],
    heartbeat: [4, id, age],
    deregister: [2, id, age],
    advance: [4, arg.oneOf([10, 9, 1, 5], [2 ** 32])],
    watch: [2, ["w1", "w2"], ["s", "s", "t"]],
    stop: [1, ["w1", "w2"]],
  },
  reads: { resolve: [3, ["s", "t", "s"]] },
  historySteps: 400,
  maxSize: 300,
});

export const oneInstance = mixed.with({
  writes: {
    register: [3, ["a"], [10, 20]],
    heartbeat: [5, ["a"], age],
    deregister: [1, ["a"], age],
  },
});

export const weeksLong = story(
  call("register", "a", 2 ** 32),
  ...[1, 2 ** 32 - 1, 2 ** 32 - 1, 2 ** 32].flatMap((ms) => [
    call("advance", ms),
    call("heartbeat", "a"),
  ]),
);

export const variants = mixed.only("register", "heartbeat", "resolve", "watch").with({
  writes: { register: [9, ["a"], [10], arg.optional(VARIANTS)] },
  stories: VARIANTS.flatMap((first) =>
    VARIANTS.map((second) =>
      story(...[first, second].map((it) => call("register", "a", 10, it)), call("resolve", "s")),
    ),
  ),
});

export const late = mixed.with({
  setup: { timersAreLate: [true] },
  writes: { stall: [4, [10, 9, 20]], stop: 0 },
  stories: ["heartbeat", "deregister", "register"].map((method) =>
    story(
      call("register", "a", 10),
      call("stall", 10),
      call(method, "a", ...(method === "register" ? [10] : [])),
      call("resolve", "s"),
    ),
  ),
});

export const together = story(
  call("watch", "w1", "s"),
  call("register", "c", 20),
  ...["b", "a", "B"].map((it) => call("register", it, 10)),
  call("advance", 15),
);

/** These collide if service and ID are joined into one key. */
export const collisions = story(
  ...["", ":", "/"].flatMap((glue) => [
    call("register", "u", 10, { service: `s${glue}t` }),
    call("register", `t${glue}u`, 10),
    call("heartbeat", "u"),
  ]),
  call("register", "a", 10, { service: "__proto__" }),
  ...["__proto__", "constructor"].map((service) => call("resolve", service)),
);

export const churn = scripts<Setup>({
  writes: {
    next: [12],
    publish: [5, [["a", "b", "c"], ["b", "c"], ["a", "c"], [], ["10", "9", "B", "a"]]],
    closeAndReplace: [1],
  },
}).with({ stories: [story(...Array<Step>(400).fill(call("next")))] });
