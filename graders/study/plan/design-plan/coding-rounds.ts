import { STEP_MINUTES } from "../plan-item.ts";
import type { Timetable, TimetableSetup } from "./timetable.ts";

/** A timed round on a task that kata chooses. With `/<slug>` added, the round is on that kata. */
export const CODING_ROUND = "mock coding";

interface RoundRequest extends TimetableSetup {
  readonly today: number;
  readonly isOpen: (step: string) => boolean;
}

/** As late as possible before the last day. It leaves the only day with room to the katas, if the last day can rehearse. */
export function addSurpriseRound(table: Timetable, request: RoundRequest): void {
  const lastDay = table.days.length - 1;
  const days = [...table.days.keys()]
    .slice(request.today)
    .filter((day) => hasRoom(table, day, request));
  const isNeededForKatas = days.length === 2 && days.includes(lastDay);
  const day = days.findLast((it) => it < lastDay);
  if (day !== undefined && !isNeededForKatas && request.isOpen(CODING_ROUND))
    table.require(day, CODING_ROUND);
}

/** The last day brings no new code: it repeats the plan's first kata that fits a round. */
export function addRepeatedRound(table: Timetable, request: RoundRequest): void {
  const lastDay = table.days.length - 1;
  const steps = table.days.flatMap(({ required }) => required);
  if (steps.some((step) => step.startsWith(`${CODING_ROUND}/`))) return;
  const round = steps
    .filter((step) => step.startsWith("kata ") && request.minutesOf(step) <= STEP_MINUTES.round)
    .map((step) => step.replace("kata ", `${CODING_ROUND}/`))
    .find(request.isOpen);
  if (round !== undefined && hasRoom(table, lastDay, request)) table.require(lastDay, round);
}

/** On an empty day, a round may take the time of the drills. */
function hasRoom(table: Timetable, day: number, { minutes }: RoundRequest): boolean {
  return table.requiredOn(day).length === 0
    ? STEP_MINUTES.round <= minutes
    : table.fits(day, CODING_ROUND);
}
