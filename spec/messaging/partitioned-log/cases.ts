/** Worked cases for `partitioned-log`: sizes and values that its generators do not reach. */
import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/partitioned-log/stub.ts";

export function sizeCases({ PartitionedLog }: Pick<typeof Stub, "PartitionedLog">): WorkedCases {
  return {
    "70,000 keyless records go to 3 partitions with segments of 7, are read, and expire": () => {
      const clock = new VirtualClock();
      const log = new PartitionedLog({ clock, partitions: 3, segmentSize: 7, retentionMs: 100 });
      let strays = 0;
      for (const i of upTo(70_000)) strays += Number(log.append(null, i).partition !== i % 3);
      equal(strays, 0, "records that went to a partition out of turn");
      equal(log.read(0, 1, 10_000).at(-1)?.offset, 10_000, "the last offset of read(0, 1, 10000)");
      clock.set(100);
      equal(log.expire(), 3 * 23_331, "expire()");
      equal(log.range(0), { begin: 23_331, end: 23_334 }, "range(0)");
    },
  };
}

export function producerCases({
  PartitionedLog,
}: Pick<typeof Stub, "PartitionedLog">): WorkedCases {
  return {
    "12,000 producers append and as many groups commit, and the first of each is back after 40 days":
      () => {
        const clock = new VirtualClock();
        const log = new PartitionedLog({
          clock,
          partitions: 1,
          segmentSize: 100,
          retentionMs: 100,
        });
        for (const i of upTo(12_000)) {
          log.append("a", i, { id: `p${i}`, sequence: 0 });
          log.commit(`g${i}`, 0, i + 1);
        }
        clock.set(awkward.PAST_CAPS.ms);
        log.expire();
        equal(
          log.append("a", 0, { id: "p0", sequence: 0 }),
          { partition: 0, offset: 0, duplicate: true },
          "the retry",
        );
        equal(log.committed("g0", 0), 1, "the commit");
      },
    "a producer appends 130,000 records to one segment, one each ms, and retries the last": () => {
      const clock = new VirtualClock();
      const log = new PartitionedLog({ clock, partitions: 1, segmentSize: 1e6, retentionMs: 100 });
      for (const sequence of upTo(130_000)) {
        clock.set(sequence);
        log.append("a", 1, { id: "web", sequence });
      }
      const { offset, duplicate } = log.append("a", 1, { id: "web", sequence: 129_999 });
      equal([offset, duplicate], [129_999, true], "offset and duplicate of the retry");
      equal(log.expire(), 0, "expire()");
      equal(log.offsetForTime(0, 129_000), 129_000, "offsetForTime(0, 129000)");
      log.commit("app", 0, 130_000);
      equal(log.committed("app", 0), 130_000, "a commit at the end");
    },
  };
}
