import type { Expectation } from "../../problem/scenario.ts";
import type { Schedule } from "./schedule.ts";
import type { CallState } from "./world.ts";

/** The indexes of the calls that an expectation is about. */
export function callsOf({ of }: Expectation, { calls }: Schedule): number[] {
  return calls.flatMap((call, at) =>
    of.some((it) => (it.call ?? call.call) === call.call && (it.by ?? call.by) === call.by)
      ? at
      : [],
  );
}

/** The first expectation that can no longer be met, given how the calls have ended so far. */
export function brokenExpectation(
  schedule: Schedule,
  states: readonly CallState[],
): Expectation | undefined {
  const { never, must } = schedule.scenario;
  return [...never, ...must].find((expectation) => {
    const own = callsOf(expectation, schedule).map((at) => states[at]);
    const count = (state: CallState): number => own.filter((it) => it === state).length;
    const observed = count(expectation.count === "successes" ? "succeeded" : "refused and charged");
    return "above" in expectation
      ? observed > expectation.above
      : observed + count("pending") < expectation.atLeast;
  });
}
