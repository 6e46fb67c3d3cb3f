/** Summaries that no real map would give in time. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/merkle-tree/stub.ts";

const summaryOf = (depth: number, digest: Stub.Digest): Stub.Summary => ({
  depth,
  digest: () => digest.slice(),
});

export function diffCases({ differingBuckets }: typeof Stub): WorkedCases {
  return {
    "two summaries of one bucket differ in a single byte": () => {
      const digest = new Uint8Array(32).fill(0x80);
      for (const i of digest.keys()) {
        equal(
          differingBuckets(summaryOf(0, digest), summaryOf(0, digest.with(i, 0x81))),
          [0],
          `the diff, if that is byte ${i}`,
        );
      }
    },
    "two summaries of depth 11 differ everywhere": () => {
      const zeros = new Uint8Array(32);
      equal(
        differingBuckets(summaryOf(11, zeros), summaryOf(11, zeros.with(0, 1))),
        Array.from({ length: 2_048 }, (_, i) => i),
        "the diff",
      );
    },
  };
}
