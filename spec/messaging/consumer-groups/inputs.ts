/** Scripts of calls for `consumer-groups`. A generation is given relative to the current one. */
import { arg, awkward, callAt, scripts, type Step } from "kata/harness";
import type { Setup } from "./referee.ts";

const member = arg.key(["a", "b", "c"]);
const generation = ["current", "previous", "current", "next"];
const offset = arg.integer(0, Infinity, [5, 3, 0]);

export const mixed = scripts<Setup>({
  setup: {
    partitions: arg.wide(arg.oneOf([2], [3, 12]), awkward.count(2, 50)),
    sessionMs: arg.wide(arg.oneOf([100], [1, 1e9]), awkward.timeMs(1, 1e9)),
  },
  writes: {
    join: [5, member],
    leave: [2, member],
    heartbeat: [2, member, generation],
    commit: [4, member, generation, [0, 1], offset],
    sync: [1, member],
  },
  reads: { committed: [2, [0, 1]], owners: [1] },
  gapsMs: [0, 0, 1, 49, 50],
  historySteps: 120,
  maxSize: 50,
});

const many = arg.key("abcdefg".split(""));
export const churn = mixed.only("join", "leave", "owners").with({
  setup: { partitions: arg.wide([4, 1, 3, 5, 7, 12, 23], awkward.count(1, 50)) },
  writes: { join: [3, many], leave: [1, many] },
  gapsMs: [0, 0, 0, 40],
});

const two = { partitions: 2, sessionMs: 100 };
const commitBoth = (ms: number, by: string, when: string): Step[] =>
  [0, 1].map((partition) => callAt(ms, "commit", by, when, partition, 5));

/** One of the two partitions has stayed with its owner through the change. */
const zombie = [
  ...["a", "b"].map((name) => callAt(0, "join", name)),
  ...["previous", "next", "current"].flatMap((when) => commitBoth(0, "a", when)),
];
export const commits = mixed.only("join", "leave", "commit", "committed").with({
  gapsMs: [0],
  stories: [
    { setup: two, steps: zombie },
    // Generations that equal the current one only in their low bits, or without their sign.
    {
      setup: two,
      steps: [
        callAt(0, "join", "a"),
        ...[-1, 257, 2 ** 32 + 1].flatMap((other) => [
          callAt(0, "heartbeat", "a", other),
          callAt(0, "commit", "a", other, 0, 5),
        ]),
      ],
    },
    {
      setup: { ...two, partitions: 300 },
      steps: [
        ...["a", "b"].map((name) => callAt(0, "join", name)),
        ...[0, 2, 10, 149, 150, 256, 299].flatMap((partition) =>
          ["a", "b"].flatMap((by) => [
            callAt(0, "commit", by, "current", partition, partition + 1),
            callAt(0, "committed", partition),
          ]),
        ),
      ],
    },
  ],
});

/** Each call halfway through a session, then each at the moment when two sessions end. */
const sessions = [50, 100].flatMap((ms) =>
  [
    ...["join", "sync", "leave"].map((method) => [callAt(ms, method, "a")]),
    ...["current", "previous"].map((when) => [callAt(ms, "heartbeat", "a", when)]),
    ...["current", "previous"].map((when) => commitBoth(ms, "a", when)),
    [callAt(ms, "leave", "a"), callAt(ms, "join", "a")],
    [callAt(ms, "committed", 0), callAt(ms + 20, "sync", "b")],
  ].map((calls) => [
    ...["a", "b"].map((name) => callAt(0, "join", name)),
    ...calls,
    ...[140, 149, 150, 200].map((later) => callAt(later, "owners")),
    callAt(200, "join", "c"),
  ]),
);
const widest = {
  setup: { partitions: 10_000, sessionMs: 1e9 },
  steps: [callAt(0, "join", "a"), callAt(1e9 - 1, "join", "b"), callAt(1e9, "sync", "b")],
};
/** A contact counts, however soon it follows the last one. */
const earlyContacts = [
  callAt(1, "join", "a"),
  callAt(1, "sync", "a"),
  callAt(1, "heartbeat", "a", "current"),
  ...commitBoth(1, "a", "current"),
].map((contact) => ({
  setup: { ...two, sessionMs: 1e9 },
  steps: [callAt(0, "join", "a"), contact, callAt(1e9, "owners"), callAt(1e9 + 1, "owners")],
}));
export const expiries = mixed.with({
  stories: [...sessions.map((steps) => ({ setup: two, steps })), widest, ...earlyContacts],
});

const lateContact = [callAt(50, "join", "a"), callAt(0, "sync", "a"), callAt(100, "owners")];
export const steppingBack = mixed.with({
  gapsMs: [50, 50, -50],
  stories: [{ setup: two, steps: lateContact }],
});
