import { type Calculation, whatIf } from "../../../../../graders/designs/index.ts";

export interface FirstOverload {
  readonly box: string;
  readonly atPeakTimes: number;
}

/** The end of the traffic dial. */
export const MAX_TIMES = 100;
const MIN_TIMES = 0.001;
/** Finds the traffic to within 1%. */
const HALVINGS = 11;

/**
 * The first box to give way as the dial is turned up, if any does. It is searched for, because a
 * box's load need not grow with the traffic: a write every 10 seconds does not.
 */
export function firstOverload(calculation: Calculation): FirstOverload | undefined {
  const overloadAt = (trafficTimes: number): FirstOverload | undefined => {
    const [busiest] = whatIf(calculation, { trafficTimes })
      .boxes.filter(({ overload }) => overload !== undefined)
      .toSorted((a, b) => (b.use ?? 0) - (a.use ?? 0));
    return busiest && { box: busiest.name, atPeakTimes: trafficTimes };
  };
  let [carriedTimes, first] = [MIN_TIMES, overloadAt(MAX_TIMES)];
  for (let step = 0; first !== undefined && step < HALVINGS; step++) {
    const times = Math.sqrt(carriedTimes * first.atPeakTimes);
    const found = overloadAt(times);
    if (found === undefined) carriedTimes = times;
    else first = found;
  }
  return first;
}
