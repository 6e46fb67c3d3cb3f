/** Races with dirty entries that random timelines hardly ever meet. */
import { call } from "kata/harness";
import { event } from "kata/harness/async";
import { get, lastWrite, read, set, story, write, type Story } from "../store-backed/races.ts";

const [getA, setA, setB, setC, flush] = [get("a"), set("a"), set("b"), set("c"), call("flush")];
const slowGet = [getA, read.takesEffect];
const flushed = [flush, write.resolves];
/** With two places, "c" waits for the write of "a", and then "b" becomes clean. */
const roomBehindWaiter = [setA, setB, setC, flush, lastWrite.resolves];

/** For calls in turn: "a" becomes clean after "b" was cached, but was used before it. */
export const CLEANED_LATE: Story = story(2, setA, get("b"), flush, setC);

export const LOST_WRITES: Story[] = [
  // The victim is still needed while it is being written, and after that has failed.
  story(1, setA, setB, write.rejects),
  // The victim is set again while it is being written.
  story(1, setA, setB, setA, write.resolves),
  story(1, setA, flush, setA, write.resolves, setB),
  // A slow read arrives after a set, or after its value has been written and evicted.
  story(2, ...slowGet, setA, read.resolves),
  story(1, ...slowGet, setA, ...flushed, setB, ...flushed, read.resolves),
  // Two sets wait for the same place.
  story(1, setA, setB, setC, write.resolves),
  // A later set of a key finds room while an earlier one is still waiting.
  story(2, ...roomBehindWaiter, setC),
  // The same, after the first of two waiting sets has failed.
  story(2, setA, setB, setC, setC, write.rejects, flush, lastWrite.resolves, setC),
  // A read fills the key for which a set is waiting.
  story(2, setC, setB, setA, flush, lastWrite.resolves, getA, read.resolves),
];

export const STALE_ANSWERS: Story[] = [
  story(1, setA, setB, getA, read.resolves),
  // The key is set, written and evicted during one read, which a later get must not join.
  story(1, ...slowGet, setA, setB, write.resolves, getA, read.resolves),
  // A waiting set has no effect yet, and none at all if it fails.
  story(1, setA, setB, get("b"), read.resolves, write.rejects),
];

export const SETS_DURING_WRITES: Story[] = [
  story(1, setA, flush, setA, write.resolves),
  story(1, setA, flush, write.takesEffect, setA, write.resolves),
  story(1, setA, flush, write.rejects),
];

export const OVERLAPPING_WRITES: Story[] = [
  story(1, setA, flush, setA, flush, lastWrite.resolves),
  story(1, setA, flush, ...flushed),
  // Two flushes wake up when the first write ends.
  story(1, setA, flush, setA, flush, ...flushed),
  story(1, setA, flush, setB, write.resolves),
];

export const FLUSHES: Story[] = [
  // The running write has the value that the second flush needs, or an older one.
  story(1, setA, flush, flush),
  story(1, setA, flush, setA, ...flushed),
  story(2, setA, setB, flush, write.rejects),
  story(1, setA, event.sameTick, flush),
  // The victim is set again during each of 20 writes, which is no reason to give up.
  story(1, setA, setB, ...Array.from({ length: 20 }, () => [setA, write.resolves]).flat()),
];
