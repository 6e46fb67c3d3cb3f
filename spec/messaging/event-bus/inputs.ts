/** Timelines for `event-bus`: one with everything, and one for each rule with its stories. */
import { arg, awkward, call, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";
import type { HandlerOptions } from "../../../katas/messaging/event-bus/stub.ts";

export type Setup = Omit<HandlerOptions, "name" | "types" | "timeoutMs"> & {
  readonly timeoutMs?: number | undefined;
  readonly caller?: "overwrites its options after passing them";
};

/** What a handler does synchronously, instead of waiting for a later step. */
export type Reaction =
  "returns" | "throws" | "publishes" | "unsubscribes and throws" | "rejects with undefined";

const [id, key] = [arg.newId(), arg.key(["a", "b", "c"])];
const name = arg.wide(["mail", "stock", "audit"], awkward.key());
const changes = arg.options({
  types: arg.optional([["*"], ["login", "order", "order", "*"], ["Order", "login"]]),
  concurrency: arg.optional([1, 3]),
});

export const mixed = timelines<Setup>({
  setup: {
    concurrency: arg.integer(1, 1_000, [1, 2, 3]),
    retries: arg.wide(arg.oneOf([1, 0, 3], [20]), awkward.count(0, 6)),
    backoffMs: arg.wide(arg.oneOf([10, 3], [1e9]), awkward.timeMs(1, 1e9)),
    timeoutMs: arg.wide<number | undefined>(
      arg.oneOf([7, undefined], [1e9]),
      awkward.timeMs(1, 1e9),
    ),
  },
  writes: {
    publish: [6, id, key],
    publishOneThat: [2, ["throws", "returns"], id, key],
    unsubscribe: [1, name],
    on: [1, name, changes],
    idle: [2],
  },
  ports: { handle: {} },
  waitsMs: [10, 7, 3, 1, 9, 40],
  maxSteps: 20,
});

const { wait, sameTick } = event;
const [publish, idle] = [call("publish", "A", "a"), call("idle")];
const [publishB, unsubscribe] = [call("publish", "B", "a"), call("unsubscribe", "mail")];
const publishOneThat = (does: Reaction): Step => call("publishOneThat", does, "A", "a");
const story = (more: Partial<Setup>, ...steps: Step[]): Script<Setup, Step> => ({
  setup: { concurrency: 1, retries: 0, backoffMs: 10, ...more },
  steps,
});

/** One handler. Without `idle`, the rules fix what calls in the same tick lead to. */
const basic = mixed
  .only("publish", "publishOneThat")
  .with({ setup: { timeoutMs: [undefined] }, races: ["same tick"] });

export const neighbours = basic.with({
  setup: { retries: [0] },
  writes: { on: [4, name, changes], publish: [8, id, key, ["order", "login"]] },
  waitsMs: [1],
  // Only the very type matches, and "*" is special only in a handler's list.
  stories: [
    story(
      {},
      call("on", "audit", { types: ["*"] }),
      call("on", "Mail", { types: ["order.*", "login"] }),
      ...["Order", "orders", "ord", "order.paid", "*", "login"].map((type, i) =>
        call("publish", `E${i}`, "a", type),
      ),
    ),
  ],
});

export const failures = basic.with({
  ports: { handle: { weight: 6 } },
  stories: [
    story({ retries: 20, backoffMs: 1e9 }, publishOneThat("throws"), wait(1e9 * 2 ** 20)),
    story({ retries: 1, backoffMs: 1 }, publish, publishB, event.reject("handle"), wait(1)),
    story({}, publishOneThat("rejects with undefined")),
    story(
      {},
      ...Array<Step[]>(320)
        .fill([publishOneThat("throws"), sameTick])
        .flat(),
      idle,
    ),
  ],
});

export const timeouts = basic.with({
  setup: { timeoutMs: [7] },
  stories: [1, 1e9].flatMap((timeoutMs) =>
    // The first attempt ends, either way, while the second is running.
    [event.resolve("handle"), event.reject("handle")].map((end) =>
      story({ retries: 1, timeoutMs }, publish, publishB, wait(timeoutMs), wait(10), end),
    ),
  ),
});

export const TIMED_OUT = story({ timeoutMs: 7 }, publish, wait(7));

export const lulls = mixed.only("publish", "publishOneThat", "on", "idle").with({
  stories: [story({}, publish, sameTick, idle, publishB)],
});

export const departures = mixed.with({
  writes: { unsubscribe: [3, ["mail"]] },
  stories: [
    // The handler leaves with an event that is queued, running or waiting for its retry.
    ...[[publishB], [], [event.reject("handle")]].map((steps) =>
      story({ retries: 1, timeoutMs: 7 }, publish, ...steps, unsubscribe, idle, wait(40)),
    ),
    // The old function must not remove a new handler of the same name.
    story(
      {},
      publish,
      sameTick,
      unsubscribe,
      call("on", "mail"),
      call("unsubscribeAgain"),
      publishB,
    ),
  ],
});

export const overwritten = neighbours.with({
  setup: { caller: ["overwrites its options after passing them"] },
  stories: [story({}, publishOneThat("throws"), call("changeDeadLettersAndReadAgain"))],
});

export const hostile = neighbours.with({
  hostileKeys: true,
  writes: { on: [4, ["__proto__", "constructor"], changes] },
  stories: ["__proto__", "constructor"].map((it) => story({}, call("publish", "A", it), idle)),
});

export const REENTRANT = [
  story({ concurrency: 2 }, publishOneThat("publishes"), sameTick, idle),
  story({ timeoutMs: 7 }, publishOneThat("unsubscribes and throws"), sameTick, publishB, idle),
];
