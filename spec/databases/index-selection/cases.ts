/** Worked cases of `index-selection`, for what random inputs do not reach. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/index-selection/stub.ts";
import { openTable } from "./table.ts";

export function sizeCases({ run }: Pick<typeof Stub, "run">): WorkedCases {
  return {
    "a = 1,099 down to 0 in 1,100 rows, ordered by a, with and without an index": () => {
      const data = Array.from({ length: 1_100 }, (_, i) => [1_099 - i, 0, 0]);
      for (const indexes of [[], [["a"]]]) {
        const answer = run(openTable({ rows: 1_100, indexes, data }).table, {
          select: ["a"],
          where: [],
          orderBy: "a",
        });
        equal(answer.length, 1_100, "the number of rows");
        equal(
          answer.find(({ a }, i) => a !== i),
          undefined,
          "the first row out of order",
        );
      }
    },
  };
}
