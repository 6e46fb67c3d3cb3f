/** Scripts of calls for `partitioned-log`. */
import { arg, awkward, callAt, scripts, type Step } from "kata/harness";
import type { LogOptions } from "../../../katas/messaging/partitioned-log/stub.ts";

export type Setup = Omit<LogOptions, "clock">;

const name = arg.wide(["web", "app"], awkward.key());
const offset = arg.integer(0, Infinity, [0, 1, 2, 3, 5]);
const sequence = arg.integer(0, Infinity, [0, 1, 2]);
const max = arg.integer(1, 10_000, [100, 1, 2, 3]);
const time = arg.instant([0, -1, 1, -50, -100, -1e13]);

/** One partition, so that few calls fill its segments. */
export const mixed = scripts<Setup>({
  setup: {
    partitions: [1],
    segmentSize: arg.integer(1, 1e6, [2, 1, 3]),
    retentionMs: arg.integer(1, 1e12, [100]),
  },
  writes: {
    append: [8, ["a", null], arg.value()],
    produce: [3, ["a", "b"], name, sequence],
    commitUpTo: [2, name, [0], offset],
    expire: [3],
  },
  reads: {
    read: [3, [0], offset, max],
    range: [1, [0]],
    offsetForTime: [2, [0], time],
    committed: [2, name, [0]],
  },
  gapsMs: [0, 0, 1, 49, 50, 100],
  maxSize: 300,
});

const partition = [0, 1];
export const several = mixed.with({
  setup: { partitions: [2, 3, 2, 1_024] },
  writes: {
    append: [9, [null, "b", "a", null], [1, 2]],
    produce: [4, ["a", "b", "c", "d"], ["web"], [0, 1]],
    commitUpTo: [2, name, partition, offset],
  },
  reads: {
    read: [2, partition, offset, max],
    range: [2, partition],
    offsetForTime: [1, partition, time],
    committed: [2, name, partition],
  },
  maxSteps: 50,
});

const small = { partitions: 1, segmentSize: 2, retentionMs: 100 };
const upTo = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** After each record, and after expiry, the producer sends every earlier sequence and a later one. */
const retries = upTo(8).flatMap((n): Step[] => [
  callAt(100 * n, "produce", "a", "web", n),
  callAt(100 * n, "append", "a", 1),
  callAt(100 * n, "expire"),
  ...[...upTo(n + 1), n + 2].map((again) => callAt(100 * n, "produce", "a", "web", again)),
]);
const everyKey = "abcdefgh".split("").map((key) => callAt(0, "produce", key, "web", 0));
/** The first of many producers and groups must still be known. */
const crowd = [...upTo(300), 0].flatMap((i) => [
  callAt(0, "produce", "a", `p${i}`, 0),
  callAt(0, "committed", `g${i}`, 0),
  callAt(0, "commitUpTo", `g${i}`, 0, i),
]);

export const producers = mixed.only("produce", "append", "expire", "range").with({
  writes: { produce: [20, ["a"], name, [0, 1, 2, 3]] },
  stories: [
    { setup: small, steps: retries },
    { setup: { ...small, partitions: 16 }, steps: everyKey },
    { setup: small, steps: crowd },
  ],
});

const replay = [1, 0].flatMap((to) => [
  callAt(0, "append", "a", 1),
  callAt(0, "commitUpTo", "web", 0, to),
  callAt(0, "committed", "web", 0),
]);
export const commits = several
  .only("append", "commitUpTo", "committed", "expire")
  .with({ stories: [{ setup: small, steps: replay }] });

const odd = ["__proto__", "constructor", "a:b", "\ud800", "", " ", "a", "a ", "x".repeat(300)];
export const oddNames = mixed.with({
  writes: { produce: [9, odd, odd, [0, 1]], commitUpTo: [4, odd, [0], offset] },
  reads: { committed: [4, odd, [0]] },
  stories: [
    {
      setup: small,
      steps: [
        ...odd.flatMap((it, i) => [
          callAt(0, "produce", it, it, 0),
          callAt(0, "commitUpTo", it, 0, i),
        ]),
        ...odd.flatMap((it) => [callAt(0, "produce", it, it, 0), callAt(0, "committed", it, 0)]),
        callAt(0, "read", 0, 0, 100),
      ],
    },
    // The empty key keeps its partition, and does not take a turn of the null key.
    {
      setup: { ...small, partitions: 3 },
      steps: ["", null, "", "", null].map((key) => callAt(0, "append", key, 1)),
    },
  ],
});
