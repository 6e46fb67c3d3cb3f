/** Timelines of `long-polling`. A cursor is written relative to the latest `seq`: "latest-2". */
import fc from "fast-check";
import { arg, call, FRAGILE_TEXT } from "kata/harness";
import { event, timelines } from "kata/harness/async";

export interface Setup {
  readonly retain: number;
  readonly maxBatch: number;
}

/** A plain object would list "1" before "2", whichever came first. */
const client = arg.key(["a", "b", "2", "1"], ["A", "é"]);
const timeoutMs = arg.oneOf([10, 20, 1, 0], [2 ** 31, 2 ** 32]);
const OTHER_CURSORS = ["-1", "-2", "-3", "-5", "+1", "+9"].map((offset) => `latest${offset}`);
const cursor = arg.oneOf(
  ["latest", "latest", "latest", ...OTHER_CURSORS],
  ["latest-1000", `latest+${2 ** 32}`],
);
const [poll, publish] = [call("poll", "a", "latest", 10), call("publish", "x")];

export const mixed = timelines<Setup>({
  setup: {
    retain: arg.integer(1, 1_000, [2, 1, 3, 4]),
    maxBatch: arg.integer(1, 1_000, [2, 1, 3]),
  },
  writes: {
    poll: [7, client, cursor, timeoutMs],
    publish: [4, arg.value(["x", "y", FRAGILE_TEXT], [""])],
    cancel: [2, client],
  },
  waitsMs: [10, 9, 1, 20],
  stories: [
    // A message must not slip between looking at the log and holding the poll.
    [poll, event.sameTick, publish],
    // What is left of an answered poll must not end the next one.
    [poll, event.wait(9), publish, event.sameTick, poll, event.wait(1), event.wait(9)],
    [call("poll", "a", "latest", 2 ** 32), event.wait(2 ** 32 - 1), event.wait(1)],
  ].map((steps) => ({ setup: { retain: 2, maxBatch: 2 }, steps })),
});

export const gaps = mixed
  .only("poll", "publish")
  .with({ writes: { poll: [3, client, OTHER_CURSORS, [10]] }, waitsMs: [1] });

export const held = mixed.with({ writes: { poll: [9, client, ["latest"], timeoutMs] } });

export interface Traffic {
  readonly maxBatch: number;
  /** How long a client takes between an answer and its next poll. */
  readonly pauseMs: number;
  readonly bursts: readonly { afterMs: number; messages: number }[];
}

export const traffic: fc.Arbitrary<Traffic> = fc.record({
  maxBatch: fc.integer({ min: 1, max: 3 }),
  pauseMs: fc.constantFrom(0, 5),
  bursts: fc.array(fc.record({ afterMs: fc.nat(12), messages: fc.integer({ min: 1, max: 4 }) })),
});

export const flood = fc.constant<Traffic>({
  maxBatch: 500,
  pauseMs: 5,
  bursts: [{ afterMs: 1, messages: 1_200 }],
});
