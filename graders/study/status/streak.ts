import { addDays, type CalendarDate } from "../calendar-date.ts";

/** Consecutive days with practice. Today cannot break the streak until it is over. */
export function streakOf(practiced: ReadonlySet<CalendarDate>, today: CalendarDate): number {
  const last = practiced.has(today) ? today : addDays(today, -1);
  let days = 0;
  while (practiced.has(addDays(last, -days))) days += 1;
  return days;
}
