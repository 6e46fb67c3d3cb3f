/** Judges `partitioned-log`. Rules are those of katas/messaging/partitioned-log/README.md. */
import fc from "fast-check";
import {
  call,
  construct,
  defineSpec,
  equal,
  holds,
  notIntegersIn,
  plainKeys,
  system,
  within,
  withSteps,
} from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/partitioned-log/stub.ts";
import { sizeCases, producerCases } from "./cases.ts";
import { commits, mixed, oddNames, producers, several, type Setup } from "./inputs.ts";
import { NaiveLog } from "./model.ts";

const widest = { partitions: 1_024, segmentSize: 1e6, retentionMs: 1e12 };
const KEY_FAMILIES: Record<string, (i: number) => string> = {
  "user-0, user-1, …": (i) => `user-${i}`,
  "0@example.com, 16@example.com, …": (i) => `${16 * i}@example.com`,
  "250 characters that differ only near the middle": (i) =>
    `${"x".repeat(140)}${i}`.padEnd(250, "x"),
};

/** Adds the two steps that the statement's examples explain. */
function playable(topic: Stub.PartitionedLog, log: (text: string) => void): object {
  return withSteps(topic, {
    produce(key: string, id: string, sequence: number): Stub.Appended {
      try {
        return topic.append(key, "sent", { id, sequence });
      } catch (error) {
        log(`expected: ${(error as Stub.OutOfOrderSequenceError).expected}`);
        throw error;
      }
    },
    commitUpTo: (group: string, partition: number, offset: number): void =>
      topic.commit(group, partition, Math.min(offset, topic.range(partition).end)),
  });
}

defineSpec<typeof Stub>("partitioned-log", (subject, check) => {
  const open = (setup: Partial<Setup>): Stub.PartitionedLog =>
    new subject.PartitionedLog({ ...widest, ...setup, clock: new VirtualClock() });

  const logs = system(
    { ...subject },
    (it, setup: Setup, { clock, log }) => playable(new it.PartitionedLog({ ...setup, clock }), log),
    { ignores: ["commitUpTo"], throws: ["OutOfOrderSequenceError", "OffsetOutOfRangeError"] },
  );
  const likeNaive = logs.against((setup, { clock, log }) => {
    // The hash is free, so a second instance tells where each key belongs.
    const probe = open(setup);
    const partitionOf = (key: string): number => probe.append(key, null).partition;
    return playable(new NaiveLog({ ...setup, clock }, partitionOf), log);
  });

  check.model(
    "matches-model",
    {
      claim: "a partition is a list of records, numbered without gaps",
      rule: [1, 3],
      points: 15,
      runs: 30,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "partitions",
    {
      claim: "partitions are separate, and keyless records take turns",
      rule: 2,
      points: 8,
      runs: 40,
    },
    several,
    likeNaive,
  );

  check.property(
    "key-stability",
    { claim: "a key's partition depends on nothing but the key", rule: 2, points: 7, runs: 25 },
    fc.record({
      partitions: fc.constantFrom(3, 7, 16, 100),
      keys: fc.array(plainKeys(), { minLength: 2, maxLength: 8 }),
    }),
    ({ partitions, keys }) => {
      const [first, second] = [open({ partitions }), open({ partitions })];
      const chosen = keys.map((key) => first.append(key, null).partition);
      for (const partition of chosen) within(partition, 0, partitions - 1, "the partition");
      const again = keys.toReversed().map((key) => second.append(key, null).partition);
      equal(again.toReversed(), chosen, "the partitions in a log that gets the keys in reverse");
    },
  );

  // The standard deviation is sqrt(6,400 / 16 × 15 / 16) = 19.4, so the bounds allow 7.7 of them.
  check.vector(
    "spread",
    { claim: "similar keys spread evenly over the partitions", rule: 2, points: 5 },
    Object.keys(KEY_FAMILIES),
    (family) => {
      const log = open({ partitions: 16 });
      for (let i = 0; i < 6_400; i += 1) log.append(KEY_FAMILIES[family]!(i), null);
      for (let partition = 0; partition < 16; partition += 1)
        within(log.range(partition).end, 250, 550, `the records in partition ${partition}`);
    },
  );

  check.model(
    "idempotence",
    {
      claim: "a producer's retry is recognized, and a gap is refused",
      rule: 5,
      points: 20,
      runs: 20,
      cases: producerCases(subject),
    },
    producers,
    likeNaive,
  );

  check.model(
    "retention",
    {
      claim: "expire removes old segments whole, but never the newest",
      rule: 6,
      points: 16,
      runs: 50,
      cases: sizeCases(subject),
    },
    mixed.only("append", "expire", "read", "range"),
    likeNaive,
  );

  check.model(
    "time-index",
    {
      claim: "offsetForTime finds the first record that is late enough",
      rule: 4,
      points: 10,
      runs: 30,
    },
    mixed.only("append", "expire", "offsetForTime"),
    likeNaive,
  );

  check.model(
    "commits",
    { claim: "each group keeps its latest commit in each partition", rule: 7, points: 8, runs: 20 },
    commits,
    likeNaive,
  );

  check.model(
    "backward-clock",
    { claim: "timestamps never go back", rule: 10, points: 2, runs: 25, polish: true },
    mixed.only("append", "expire", "read", "offsetForTime").with({ gapsMs: [50, 100, -50] }),
    likeNaive,
  );

  check.model(
    "odd-names",
    { claim: "any string is a key or a name", rule: 8, points: 2, runs: 15, polish: true },
    oddNames,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a log", rule: 8, points: 3, runs: 15, polish: true },
    mixed.withoutSweep(),
    logs,
  );

  check.vector(
    "by-reference",
    { claim: "a value is kept, not copied", rule: 8, points: 1, polish: true },
    [{ cart: [1] }],
    (value) => {
      const log = open({});
      const [record] = log.read(log.append("a", value).partition, 0, 1);
      holds(record?.value === value, "the value that is read", "the very object", "another one");
    },
  );

  const naturals = [...notIntegersIn(0, Number.MAX_SAFE_INTEGER), 2 ** 53];
  check.refuses(
    "bad-input",
    { claim: "a bad argument is refused and changes nothing", rule: 9, points: 3, polish: true },
    {
      given: () => {
        const log = open({ partitions: 2 });
        log.append(null, "x");
        return log;
      },
      // Two keyless records bring the turn back to where it was.
      unchanged: (log) => [
        log.committed("g", 0),
        log.append(null, 0).partition,
        log.append(null, 0).partition,
      ],
      RangeError: [
        ...notIntegersIn(0, 1).flatMap((bad) => [
          call("read", bad, 0, 1),
          call("range", bad),
          call("offsetForTime", bad, 0),
          call("commit", "g", bad, 0),
          call("committed", "g", bad),
        ]),
        ...naturals.flatMap((bad) => [
          call("read", 0, bad, 1),
          call("offsetForTime", 0, bad),
          call("commit", "g", 0, bad),
          call("append", "a", 0, { id: "web", sequence: bad }),
        ]),
        call("commit", "g", 0, 100),
        ...notIntegersIn(1, 10_000).map((max) => call("read", 0, 0, max)),
      ],
      TypeError: [call("append", null, 0, { id: "web", sequence: 0 })],
    },
    {
      given: () => ({ PartitionedLog: subject.PartitionedLog }),
      RangeError: Object.entries(widest).flatMap(([name, max]) =>
        notIntegersIn(1, max).map((bad) =>
          construct("PartitionedLog", { ...widest, clock: new VirtualClock(), [name]: bad }),
        ),
      ),
    },
  );
});
