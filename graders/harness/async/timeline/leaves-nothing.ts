import { equal } from "../../violation.ts";
import type { Moment } from "./moment.ts";

/** A referee: whenever nothing is pending or running, no timer is set and no signal has a listener. */
export function leavesNothing(): (moment: Moment) => void {
  return ({ requests, running, timers, listeners }) => {
    if (running.length > 0 || requests.some(({ state }) => state === "pending")) return;
    equal(timers, 0, "timers that are still set, with nothing pending");
    for (const [name, count] of listeners) {
      equal(count, 0, `listeners on signal "${name}", with nothing pending`);
    }
  };
}
