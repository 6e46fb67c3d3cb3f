/** Counts how often each call reads the clock, for a polish property. */
import { equal, perform, verbatim, within, type Player, type Step } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type { Referee } from "./referee.ts";

/** For `check.referee`. `allowed` gives the fewest and the most readings of a step. */
export function clockReadings<Setup>(
  open: (setup: Setup, clock: VirtualClock) => object,
  allowed: (step: Step) => readonly [min: number, max: number],
): { subject: (setup: Setup) => Player<Step>; referee: Referee<Setup> } {
  return {
    subject: (setup) => {
      const clock = new VirtualClock();
      const pool = open(setup, clock);
      equal(clock.readings, 0, "clock readings in the constructor and in add");
      return (step) => {
        clock.set(step.atMs ?? 0);
        clock.readings = 0;
        perform(pool as never, step);
        return { ...verbatim(`clock readings: ${clock.readings}`), readings: clock.readings };
      };
    },
    referee: () => (step, answer) =>
      within((answer as { readings: number }).readings, ...allowed(step), "clock readings"),
  };
}
