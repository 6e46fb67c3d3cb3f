/** Worked cases of `availability-math`, for inputs that are too large or too rare to draw. */
import { close, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/operations/availability-math/stub.ts";

export function partCases({
  unavailabilityOf,
}: Pick<typeof Stub, "unavailabilityOf">): WorkedCases {
  return {
    "39 of 40 parts are needed; one is down half of the time, and the others 1%": () => {
      const up = 0.99 ** 39 + 0.5 * 39 * 0.01 * 0.99 ** 38;
      for (const odd of upTo(40)) {
        const parts = Array<number>(40).fill(0.01).with(odd, 0.5);
        close(
          unavailabilityOf({ kind: "atLeast", k: 39, parts }),
          1 - up,
          `the unavailability with the bad part at index ${odd}`,
        );
      }
    },
    "a series of a parallel and a series, which share the array [0.5, 0.5]": () => {
      const parts = [0.5, 0.5];
      close(
        unavailabilityOf({
          kind: "series",
          parts: [
            { kind: "parallel", parts },
            { kind: "series", parts },
          ],
        }),
        1 - 0.75 * 0.25,
        "the unavailability",
      );
    },
  };
}
