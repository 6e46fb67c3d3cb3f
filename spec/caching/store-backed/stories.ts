/** Races that random timelines hardly ever meet. */
import type { Step } from "kata/harness";
import { event } from "kata/harness/async";
import { get, lastRead, lastWrite, read, set, story, write, type Story } from "./races.ts";

const [getA, setA] = [get("a"), set("a")];
/** It has found its value, and the answer is on the way. */
const slowGet = [getA, read.takesEffect];
const written = [setA, write.resolves];
/** A set whose value does not stay in a cache of one place, whatever the cache does with writes. */
const writtenAndGone = [...written, set("b"), write.resolves];

/** Every merge of two sequences that keeps the order of each. */
function merges(left: readonly Step[], right: readonly Step[]): Step[][] {
  if (left.length === 0 || right.length === 0) return [[...left, ...right]];
  return [
    ...merges(left.slice(1), right).map((rest) => [left[0]!, ...rest]),
    ...merges(left, right.slice(1)).map((rest) => [right[0]!, ...rest]),
  ];
}

export const STALE_FILLS: Story[] = [
  // All 20 orders of the call, effect and answer of one read and one write.
  ...merges([...slowGet, read.resolves], [setA, write.takesEffect, write.resolves]),
  // The new value has been evicted, so "fill only if absent" does not help.
  [...slowGet, ...writtenAndGone, read.resolves],
  // The first of two sets ends, and a read runs before the second takes effect.
  [setA, ...written, ...slowGet, write.resolves],
  // A failed set comes between, which must not make the read look current again.
  [...slowGet, ...written, setA, write.rejects, read.resolves],
  // A newer read is running when the old one arrives, so the key does have a read again.
  [...slowGet, ...writtenAndGone, getA, read.resolves],
  // The set that succeeds was waiting behind one that failed.
  [setA, setA, write.rejects, ...slowGet, write.resolves, read.resolves],
  // Two reads are overtaken, each by its own set, and end in either order.
  ...[read, lastRead].map((first) => [
    ...slowGet,
    ...writtenAndGone,
    getA,
    lastRead.takesEffect,
    ...writtenAndGone,
    first.resolves,
    read.resolves,
  ]),
].map((steps) => story(1, ...steps));

/** A second set takes effect, and the oldest read finds its value. */
const seenEarly = [setA, write.takesEffect, read.resolves, getA];

export const STALE_ANSWERS: Story[] = [
  // A get after the set must not join the read from before it, or one from during it.
  [...slowGet, ...writtenAndGone, getA, read.resolves],
  [setA, ...slowGet, write.resolves, getA, read.resolves],
  // A slow read brings the value of a second set, while the cache still holds that of the first.
  [getA, ...written, getA, lastRead.resolves, ...seenEarly],
  [getA, ...written, ...seenEarly],
  // The same with nothing cached: the first value is in a second read, which is still running.
  [getA, ...writtenAndGone, getA, lastRead.takesEffect, ...seenEarly],
  // Two reads during one write: the one that saw the new value is answered first.
  [setA, ...slowGet, write.takesEffect, getA, lastRead.resolves, getA, read.resolves],
  // The caller reads its own write without delay.
  [getA, read.resolves, setA, event.onNextAnswer, getA],
].map((steps) => story(1, ...steps));

export const WRITE_ORDER: Story[] = [
  [setA, setA, lastWrite.resolves],
  // The first write ends while the second is waiting, and a third arrives.
  [setA, ...written, setA],
  [setA, setA, write.rejects],
  [setA, set("b"), get("b")],
  [getA, ...written],
  [setA, setA, write.rejects, setA],
  [setA, setA, ...written, write.rejects, setA],
].map((steps) => story(1, ...steps));

/** Sets that succeed or fail, with their own key or another one cached. */
export const SETS: Story[] = [getA, get("b")].flatMap((first) =>
  [write.resolves, write.rejects].map((end) => story(1, first, read.resolves, setA, end)),
);

export const STAMPEDES: Story[] = [
  [getA, event.sameTick, getA, getA, read.takesEffect, getA],
  [getA, getA, event.onNextAnswer, getA, read.rejects],
  // After a failed set, gets share and cache as before.
  [setA, write.rejects, getA, getA],
  [getA, read.resolves, setA, write.rejects, getA, getA],
  // A key that does not exist.
  [get("c"), get("c"), read.resolves],
  // An overtaken read ends while its successor is running.
  [getA, ...writtenAndGone, getA, read.resolves, getA],
  [getA, ...writtenAndGone, getA, read.rejects, getA],
  // The successor fails first, and a third read is running when the overtaken one ends.
  ...[read.resolves, read.rejects].map((end) => [
    ...slowGet,
    ...writtenAndGone,
    getA,
    lastRead.rejects,
    getA,
    end,
    getA,
  ]),
].map((steps) => story(1, ...steps));

export const HOSTILE_KEYS: Story[] = ["__proto__", "constructor"].map((name) =>
  story(1, get(name), set(name), set("b")),
);
