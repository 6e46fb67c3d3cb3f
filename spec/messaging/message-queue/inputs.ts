/** Scripts for `message-queue`. Their pauses add up to deadlines exactly, or miss them by 1 ms. */
import {
  arg,
  awkward,
  call,
  callAt,
  type Script,
  scripts,
  type Step,
  verbatim,
} from "kata/harness";

interface Limits {
  readonly visibilityMs?: number | undefined;
  readonly maxReceives?: number | undefined;
  readonly maxSize?: number | undefined;
}
export type Setup = Limits & { readonly dlq?: Limits | undefined };
/** One of the receipts that a queue has issued so far, or a made-up one. */
export type Receipt = { readonly at: number } | string;

const nth = (at: number): Receipt => ({ ...verbatim(`receipts.at(${at})`), at });
const [first, last] = [nth(0), nth(-1)];
const receipt = arg.oneOf([last, last, nth(-2), nth(-3), first], ["unknown"]);
const delayMs = arg.optional(arg.integer(0, 900_000, [5, 10, 1]));
const rareDelayMs = arg.optional(arg.integer(0, 900_000, [5, 0, 0, 10]));
const group = arg.optional(arg.wide(["g", "h"], awkward.key()));
const max = arg.optional(arg.integer(1, 10, [2, 3, 10]));
const id = arg.newId();

export const mixed = scripts<Setup>({
  setup: {
    visibilityMs: arg.oneOf([10, 10, 5], [1, undefined, 2 ** 32]),
    maxReceives: arg.wide<number | undefined>(
      arg.oneOf([2, 1, 3, undefined], [Infinity]),
      awkward.count(1, 12),
    ),
    maxSize: arg.wide<number | undefined>(
      arg.oneOf([undefined, 4, 2, undefined], [1, Infinity]),
      awkward.count(1, 12),
    ),
    dlq: arg.optional([{ maxSize: 1 }, { maxSize: 2, maxReceives: 1 }]),
  },
  writes: {
    send: [7, id, arg.options({ group, delayMs: rareDelayMs })],
    receive: [8, max],
    ack: [3, receipt],
    nack: [3, receipt, delayMs],
    extend: [2, receipt, arg.integer(1, 1e12, [10, 4, 20])],
  },
  reads: { counts: [2], "dlq.receive": [1, [10]] },
  gapsMs: [0, 0, 0, 0, 0, 1, 4, 5, 10],
  maxSteps: 40,
  maxSize: 100,
  historySteps: 400,
});

/** A number among the steps is the time of those after it. */
function story(setup: Setup, ...steps: (Step | number)[]): Script<Setup, Step> {
  let atMs = 0;
  const timed = steps.flatMap((step) => {
    if (typeof step !== "number") return [callAt(atMs, step.method, ...step.args)];
    atMs = step;
    return [];
  });
  return { setup: { visibilityMs: 10, ...setup }, steps: timed };
}
const [A, B, C] = [call("send", "A"), call("send", "B"), call("send", "C")];
const inGroup = (body: string, name = "g"): Step => call("send", body, { group: name });
const [receive, counts, ack, nack] = [
  call("receive", 10),
  call("counts"),
  call("ack", last),
  call("nack", last),
];
const [receiveDead, once] = [call("dlq.receive", 10), { maxReceives: 1 }];
const times = (count: number, step: Step): Step[] => Array<Step>(count).fill(step);

/** One queue without limits. */
export const basic = mixed
  .only("send", "receive", "ack", "nack", "extend", "counts")
  .with({ setup: { maxReceives: [undefined], maxSize: [undefined], dlq: [undefined] } });

export const expiries = mixed.only("send", "receive", "counts", "dlq.receive").with({
  stories: [
    story({}, A, call("receive"), B, 9, counts, 10, counts, receive),
    story({ visibilityMs: undefined }, A, receive, 29_999, receive, 30_000, receive),
    story(
      { ...once, dlq: { maxSize: 1 } },
      A,
      B,
      receive,
      10,
      counts,
      receiveDead,
      call("dlq.ack", last),
      receive,
      receiveDead,
    ),
    story(
      { maxReceives: 2 },
      ...[undefined, null, "", 0, false].map((it) => call("send", it)),
      receive,
      10,
      receive,
      20,
      counts,
      receiveDead,
    ),
  ],
});

export const rivals = basic.only("send", "receive", "ack", "nack").with({
  stories: [
    story({}, A, receive, 10, receive, call("ack", first), call("nack", first), ack),
    story({}, A, receive, nack, ack, receive),
    story({}, A, receive, call("nack", last, 5), 4, receive, 5, receive),
  ],
});

export const deadlines = basic.with({
  writes: { extend: [6, receipt, [10, 4, 20]] },
  stories: [
    ...[ack, nack, call("extend", last, 5)].map((step) => story({}, A, receive, 10, step, counts)),
    story({}, A, receive, 5, call("extend", last, 10), 14, ack),
    story({}, A, receive, 5, call("extend", last, 10), 15, ack),
    // A distant deadline moves by only 1 ms, either way.
    ...[30_000, 2 ** 32].flatMap((visibilityMs) =>
      [visibilityMs, visibilityMs - 2].map((ms) =>
        story(
          { visibilityMs },
          A,
          receive,
          1,
          call("extend", last, ms),
          ms,
          counts,
          ms + 1,
          counts,
        ),
      ),
    ),
    // The later message gets the earlier deadline.
    story({}, A, B, receive, call("extend", last, 1), 1, receive),
    ...[11, 86_400_001, 2 ** 40].map((ms) =>
      story({}, A, receive, call("extend", last, ms), ms - 1, counts, ms, counts),
    ),
  ],
});

export const groups = basic.with({
  writes: { send: [7, id, arg.options({ group: ["g", "g", "h"], delayMs })] },
  stories: [
    story({}, inGroup("A"), inGroup("B"), C, counts, receive, receive, call("ack", first), receive),
    // Each pair has the same 32-bit hash: in Java's `hashCode`, in FNV-1a and in djb2.
    story(
      {},
      ...["Aa", "BB", "costarring", "liquid", "hetairas", "mentioner"].map((it) => inGroup(it, it)),
      receive,
    ),
    story({}, call("send", "A", { group: "g", delayMs: 5 }), inGroup("B"), C, receive),
    story(
      {},
      inGroup("A"),
      call("send", "B", { group: "g", delayMs: 5 }),
      receive,
      ack,
      receive,
      5,
      receive,
    ),
  ],
});

export const deadLetters = mixed.with({
  setup: { maxReceives: [1, 2] },
  writes: { "dlq.ack": [2, receipt], "dlq.nack": [1, receipt], "dlq.send": [1, id] },
  reads: { "dlq.receive": [3, max], "dlq.counts": [2], "dlq2.receive": [1, [10]] },
  stories: [
    story(once, A, receive, call("nack", last, 5), receiveDead, counts),
    story(once, A, B, receive, call("extend", first, 11), 11, counts, receiveDead),
    story(once, inGroup("A"), inGroup("B"), receive, 10, receive, receiveDead),
    story({ ...once, maxSize: 1 }, A, receive, 10, B),
    story(
      { ...once, dlq: { maxSize: 1 } },
      A,
      inGroup("B"),
      inGroup("C"),
      receive,
      10,
      receive,
      counts,
    ),
    // Near the end of the clock's range, 260 messages are in flight together and die together.
    story(
      { ...once, visibilityMs: 2 ** 32 },
      2 ** 41,
      ...Array.from({ length: 260 }, (_, i) => inGroup(`M${i}`, `g${i}`)),
      inGroup("blocked", "g0"),
      ...times(27, receive),
      2 ** 41 + 2 ** 32,
      receive,
      ...times(27, receiveDead),
    ),
    // Every call moves dead letters, even with a receipt that is spent, expired or unknown.
    ...[last, first, "unknown"]
      .flatMap((it) => [call("ack", it), call("nack", it), call("extend", it, 5)])
      .map((step) => story(once, A, B, receive, ack, 10, step, receiveDead)),
    // Nacked and expired messages line up for a full dead-letter queue.
    ...[
      [nack],
      [nack, call("nack", nth(-2))],
      [nack, 1, call("nack", first)],
      [call("extend", last, 1), 2, call("nack", first)],
    ].map((steps) =>
      story(
        { ...once, dlq: { maxSize: 1 } },
        call("dlq.send", "X"),
        A,
        B,
        C,
        receive,
        ...steps,
        10,
        ...[1, 2, 3, 4].flatMap(() => [receiveDead, call("dlq.ack", last), counts]),
      ),
    ),
  ],
});

export const full = basic.with({
  setup: { maxSize: [2, 1, 3] },
  stories: [story({ maxSize: 2 }, A, receive, call("send", "B", { delayMs: 5 }), C, ack, C)],
});

export const backward = basic.with({
  gapsMs: [0, 4, 10, -8],
  stories: [story({}, 20, A, 5, receive, 29, counts)],
});

const ODD_GROUPS = [
  "__proto__",
  "constructor",
  "undefined",
  "null",
  " ",
  "g",
  "g ",
  "x".repeat(300),
];
export const hostile = basic.with({
  stories: [
    ...ODD_GROUPS.map((name) =>
      story({}, inGroup("A", name), inGroup("B", name), receive, call("ack", name), ack, receive),
    ),
    story({}, A, ...ODD_GROUPS.map((name, i) => inGroup(`M${i}`, name)), B, receive),
  ],
});
