/** Worked cases of `complex-event-processing`, for what its generators cannot reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/streaming/complex-event-processing/stub.ts";
import { stepsOf } from "./inputs.ts";

export function runCases({ Matcher }: Pick<typeof Stub, "Matcher">): WorkedCases {
  return {
    "A, then B: 70,000 keys each get an A, and some a B": () => {
      const matcher = new Matcher({ steps: stepsOf("A, then B"), withinMs: 10 });
      for (const i of upTo(70_000)) matcher.push({ key: `k${i}`, time: 0, type: "A", value: 1 });
      for (const key of ["k0", "k35000", "k69999"])
        equal(
          matcher.push({ key, time: 1, type: "B", value: 1 }).length,
          1,
          `the matches of ${key}`,
        );
    },
    "A, then A: the same event object is pushed twice": () => {
      const matcher = new Matcher({ steps: stepsOf("A, then A"), withinMs: 10 });
      const event = { key: "a", time: 0, type: "A", value: 1 };
      matcher.push(event);
      equal(matcher.push(event).length, 1, "the matches of the second push");
    },
  };
}
