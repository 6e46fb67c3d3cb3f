/** Worked cases of `raid-array`, for what random inputs do not reach. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/storage/raid-array/stub.ts";

export function sizeCases({ RaidArray }: Pick<typeof Stub, "RaidArray">): WorkedCases {
  return {
    "on three blank disks of 2^33 rows, block 2^33 + 2 is set to 7": () => {
      const slots = [0, 1, 2].map(() => new Map<number, number>());
      const array = new RaidArray(
        slots.map((bytes): Stub.Disk => ({
          read: (row) => bytes.get(row) ?? 0,
          write: (row, value) => void bytes.set(row, value),
        })),
        2 ** 33,
      );
      array.write(2 ** 33 + 2, 7);
      // 2^32 + 1 leaves 2 when divided by 3, so the parity is in slot 0.
      equal(
        slots.map((bytes) => bytes.get(2 ** 32 + 1) ?? 0),
        [7, 7, 0],
        "row 2^32 + 1",
      );
    },
  };
}
