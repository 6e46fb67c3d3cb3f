/** Scripts for `pub-sub`: few clients, few topics, and callbacks that use the broker. */
import { arg, call, type Script, scripts, type Step } from "kata/harness";
import type { BrokerOptions } from "../../../katas/messaging/pub-sub/stub.ts";

const CLIENTS = ["x", "y", "z"];
const DURABLE = { durable: true };
const client = arg.key(CLIENTS, ["X", "10", "9"]);
const filter = ["a", "a/+", "+", "a/b", "a/#"];
const options = arg.optional([DURABLE, DURABLE, { durable: false }]);
const where = arg.optional(
  ["seq is even", "topic is a", "payload is 1", "never", "throws"].map((it) => ({ where: it })),
);
const publishing = (weight: number) =>
  [weight, ["a", "a/b", "b", "a"], arg.value([1, "text", { n: 1 }])] as const;

const story = (...steps: Step[]): Script<BrokerOptions, Step> => ({ setup: {}, steps });
const join = (name: string, to = "a"): Step => call("join", name, to);
const publish = (topic = "a"): Step => call("publish", topic, 1);
const on = (name: string, does: Step | "throw"): Step => call("onNextMessage", name, does);
const [comesBack, dropped] = [call("connect", "x", DURABLE), call("dropped", "x")];
const away = [call("join", "x", "a", DURABLE), call("disconnect", "x")];
const missedTwo = [...away, publish(), publish()];

export const mixed = scripts<BrokerOptions>({
  setup: { maxQueued: arg.optional(arg.integer(0, Infinity, [1, 0, 2])) } as never,
  writes: {
    join: [5, client, filter, options],
    publish: publishing(6),
    subscribe: [4, client, filter, where],
    unsubscribe: [2, client, filter],
    disconnect: [2, client],
    connect: [2, client, options],
    forget: [1, client],
  },
  reads: { publish: publishing(1), dropped: [1, client] },
  maxSteps: 40,
  maxSize: 300,
  historySteps: 600,
  stories: [
    // One of two matching subscriptions is enough, whichever came first.
    ...[
      ["a", "+"],
      ["+", "a"],
    ].map(([first, second]) =>
      story(
        join("x", first),
        call("subscribe", "x", first, { where: "never" }),
        publish(),
        call("subscribe", "x", second),
        publish(),
      ),
    ),
    // The default limit overflows by one.
    story(...away, ...Array<Step>(1_000).fill(publish()), dropped, publish(), dropped, comesBack),
  ],
});

/** Every sequence of one to three of these levels. */
function pathsOf(...levels: string[]): string[] {
  const longer = (paths: string[]): string[] =>
    paths.flatMap((path) => levels.map((it) => `${path}/${it}`));
  return [...levels, ...longer(levels), ...longer(longer(levels))];
}
const FILTERS = [
  ...pathsOf("a", "+", "", "$x"),
  "#",
  ...pathsOf("a", "+", "$x").map((it) => `${it}/#`),
];
const EVERY_TOPIC = pathsOf("a", "b", "", "$x")
  .filter(Boolean)
  .map((it) => publish(it));

export const matching = mixed.only("subscribe", "unsubscribe", "publish", "join").with({
  writes: { subscribe: [4, client, [...filter, "#", "+/b"]] },
  stories: [
    ...FILTERS.filter(Boolean).map((it) => story(join("x", it), ...EVERY_TOPIC)),
    story(
      join("x", "log/#"),
      join("y", "a.b"),
      ...["login", "Log", "log/a/b/c", "a-b", "a.b"].map((it) => publish(it)),
    ),
    story(join("x", "a/+/c/d/+/f"), publish("a/b/c/d/e/f"), publish("a/b/c/d/e/g")),
    story(join("x", "a/b"), join("y"), call("unsubscribe", "y", "a"), publish("a/b")),
    story(
      join("x", "b"),
      join("y"),
      call("subscribe", "x", "a"),
      call("subscribe", "x", "+"),
      publish(),
    ),
  ],
});

/** Only callbacks subscribe to "#", and only once: a filter that returns during a publish is left open. */
const REACTIONS = CLIENTS.flatMap((name) => [
  publish(),
  call("unsubscribe", name, "a"),
  call("disconnect", name),
  call("connect", name),
  call("connect", name, DURABLE),
  call("subscribe", name, "#"),
  call("forget", name),
]);

export const absences = mixed.only("publish", "disconnect", "connect", "dropped", "join").with({
  writes: {
    join: [2, ["x", "y"], ["a"], [DURABLE]],
    disconnect: [4, ["x", "y"]],
    connect: [3, ["x", "y"], options],
  },
  stories: [
    { setup: { maxQueued: 1 }, steps: [...missedTwo, comesBack, dropped] },
    story(...missedTwo, call("connect", "x"), publish()),
    story(
      join("x"),
      call("connect", "x"),
      publish(),
      call("subscribe", "x", "a"),
      comesBack,
      publish(),
    ),
    ...[publish(), call("disconnect", "x"), comesBack, call("forget", "x")].map((does) =>
      story(...missedTwo, on("x", does), comesBack, comesBack),
    ),
    // Before z's turn, y publishes, and reconnects x, which has messages queued.
    story(...missedTwo, join("y"), join("z"), on("y", publish()), on("y", comesBack), publish()),
    // An offline client with a queue is changed, and comes back durable or not.
    ...[
      call("unsubscribe", "x", "a"),
      call("subscribe", "x", "a", { where: "never" }),
      call("disconnect", "x"),
      call("forget", "x"),
    ].flatMap((change) =>
      [comesBack, call("connect", "x")].map((back) =>
        story(...missedTwo, change, publish(), back, comesBack, publish(), dropped),
      ),
    ),
  ],
});

export const reentrant = mixed.with({
  writes: { join: [6, client, ["a"], options], onNextMessage: [6, client, REACTIONS], forget: [0] },
  stories: [
    ...REACTIONS.map((does) =>
      story(
        join("x"),
        call("join", "y", "a", DURABLE),
        join("z", "b"),
        on("x", does),
        publish(),
        publish(),
      ),
    ),
    story(join("x", "+"), on("x", publish("b")), on("x", publish("c")), publish()),
    story(
      join("x"),
      join("y", "+"),
      call("subscribe", "x", "a", { where: "publishes to b, once" }),
      publish(),
    ),
  ],
});

export const throwing = mixed.with({
  writes: { onNextMessage: [4, client, ["throw"]] },
  stories: [
    story(join("x"), join("y"), on("x", "throw"), publish(), publish()),
    story(...missedTwo, on("x", "throw"), comesBack),
    story(join("x"), call("subscribe", "x", "a", { where: "throws" }), join("y"), publish()),
  ],
});

export const hostile = mixed.with({
  hostileKeys: true,
  stories: ["__proto__", "constructor", "a\n"].map((name) =>
    story(
      call("dropped", name),
      publish(name),
      join(name, name),
      join("x", "+"),
      join("y", "#"),
      publish(name),
    ),
  ),
});
