/** Worked cases of `ride-matching`, for what its generators cannot reach. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/geo/ride-matching/stub.ts";

export function idCases({ matchRides }: Pick<typeof Stub, "matchRides">): WorkedCases {
  return {
    "two separate pairs have IDs that are shared, look alike or run together": () => {
      const joined = ["", "-", ":", ",", "|"].map((mark) => [`1${mark}2`, "3", "1", `2${mark}3`]);
      for (const ids of [["a", "0", "0", "a"], ["a", "1", "A", "01"], ...joined]) {
        const pairs = [0, 2].map((at) => ({
          rider: ids[at]!,
          driver: ids[at + 1]!,
          etaSeconds: 1,
        }));
        const what = `the number of rides for ${JSON.stringify(pairs)}`;
        equal(matchRides(pairs).length, 2, what);
      }
    },
  };
}
