/** Worked cases of `table-partitioning`, for what random inputs do not reach. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/partitioning/table-partitioning/stub.ts";
import { ranges } from "./inputs.ts";

export function longListCases({
  PartitionedTable,
}: Pick<typeof Stub, "PartitionedTable">): WorkedCases {
  return {
    "x is in 0 to 1,099, and the ranges start at 0, 1,099 and 1,100": () => {
      const table = new PartitionedTable({
        scheme: ranges([0, 1_099], [1_099, 1_100], [1_100, Infinity]),
        hash: () => 0,
      });
      const values = Array.from({ length: 1_100 }, (_, i) => i);
      equal(table.prune([{ column: "x", op: "in", values }]), ["p0", "p1"], "the leaves");
    },
  };
}
