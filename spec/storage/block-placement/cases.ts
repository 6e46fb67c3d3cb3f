/** Worked cases of `block-placement`, for what random inputs do not reach. */
import { equal, type WorkedCases } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/storage/block-placement/stub.ts";

export function sizeCases({ planRepairs }: Pick<typeof Stub, "planRepairs">): WorkedCases {
  return {
    "12,000 blocks are on a1 and b1, and a2 is live too": () => {
      const racks = new Map([
        ["a1", "A"],
        ["a2", "A"],
        ["b1", "B"],
      ]);
      const blocks = new Map(Array.from({ length: 12_000 }, (_, i) => [`x${i}`, ["a1", "b1"]]));
      equal(
        planRepairs(racks, blocks, new SeededRandom(1)).length,
        12_000,
        "the number of actions",
      );
    },
  };
}
