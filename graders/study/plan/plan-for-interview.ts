import { type CalendarDate, daysBetween } from "../calendar-date.ts";
import { daysOf, FULL_DAYS, loadPlan } from "./plan.ts";
import type { SavedPlan } from "./saved-plan.ts";

/**
 * The longest plan that ends before the interview, or else the shortest. A plan that is under way
 * stays, unless a new one fits better. Work is recorded apart from plans, so it counts in either.
 */
export function planForInterview(
  interview: CalendarDate | undefined,
  today: CalendarDate,
  current: SavedPlan | undefined,
): SavedPlan {
  const available = interview === undefined ? Infinity : daysBetween(today, interview);
  const fitting = ([FULL_DAYS, 14] as const).find((days) => days <= available) ?? 7;
  if (current !== undefined) {
    const { length } = daysOf(loadPlan(current), current);
    const remaining = length - daysBetween(current.start, today);
    const stillFits = fitting <= length && remaining <= Math.max(available, fitting);
    if (remaining > 0 && (stillFits || interview === undefined)) return { ...current, interview };
  }
  const days = fitting === FULL_DAYS ? undefined : fitting;
  return { start: today, minutes: current?.minutes, days, edition: 2, interview };
}
