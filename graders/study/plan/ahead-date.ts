import { readOwnDays } from "./own-days.ts";
import { type CalendarDate, addDays } from "../calendar-date.ts";

const DAYS_WITHOUT_PLAN = 14;

/** The date to practice ahead of, unless the user names one: the interview, the plan's end, or else two weeks from today. */
export function defaultAheadDate(workspace: string, today: CalendarDate): CalendarDate {
  const { saved, days } = readOwnDays(workspace);
  const end = saved && (saved.interview ?? addDays(saved.start, days.length - 1));
  return end !== undefined && end >= today ? end : addDays(today, DAYS_WITHOUT_PLAN);
}
