import { daysOf, loadPlan } from "../plan/plan.ts";
import { readSavedPlan } from "../plan/saved-plan.ts";
import { type CalendarDate, addDays } from "./calendar-date.ts";

const DAYS_WITHOUT_PLAN = 14;

/** The date to practice ahead of, unless the user names one: the interview, the plan's end, or else two weeks from today. */
export function defaultAheadDate(workspace: string, today: CalendarDate): CalendarDate {
  const saved = readSavedPlan(workspace);
  const end =
    saved && (saved.interview ?? addDays(saved.start, daysOf(loadPlan(saved), saved).length - 1));
  return end !== undefined && end >= today ? end : addDays(today, DAYS_WITHOUT_PLAN);
}
