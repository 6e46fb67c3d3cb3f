import { type CalendarDate, weekdayOf } from "../../../graders/study/index.ts";

const MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");

/** "Mon, Dec 28". */
export function shortDate(date: CalendarDate): string {
  const [, month = 1, day] = date.split("-").map(Number);
  return `${weekdayOf(date)}, ${MONTHS[month - 1]} ${day}`;
}
