/** Worked cases of `database-federation`, for what random inputs do not reach. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/database-federation/stub.ts";

export function sizeCases({ join }: Pick<typeof Stub, "join">): WorkedCases {
  return {
    "both sides have the keys 0 to 2,199, and the right source takes 1,100 in one scan": () => {
      const rows = Array.from({ length: 2_200 }, (_, k) => ({ k }));
      let scans = 0;
      const left: Stub.Source = { operators: [], maxIn: 1, scan: () => rows };
      const right: Stub.Source = {
        operators: ["in"],
        maxIn: 1_100,
        scan(where) {
          scans += 1;
          return where.flatMap((it) => (it.op === "in" ? it.values : [])).map((k) => ({ k }));
        },
      };
      const side = { where: [], key: "k", select: ["k"] };
      equal(
        join({ ...side, sources: [left] }, { ...side, sources: [right] }).length,
        2_200,
        "pairs",
      );
      equal(scans, 2, "scans of the right source");
    },
  };
}
