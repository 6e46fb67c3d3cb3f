import { addDays, type CalendarDate } from "../calendar-date.ts";
import type { PlanItem, WorkDay } from "./plan-work.ts";

export interface PlannedItem extends PlanItem {
  /** The day of the plan that it belongs to. */
  readonly of: string;
  /** `moved`: it was not done on its original day, so it appears on a later one. */
  readonly state: "done" | "open" | "moved";
}

/** A calendar date and the items scheduled for it. */
export interface PlannedDate {
  readonly date: CalendarDate;
  /** Undefined for dates after the last day, which hold only leftover items. */
  readonly work: WorkDay | undefined;
  readonly items: readonly PlannedItem[];
}

export interface LayOutRequest {
  readonly days: readonly WorkDay[];
  readonly start: CalendarDate;
  readonly today: CalendarDate;
  /** The daily limit, although a day always gets at least one item. No limit by default. */
  readonly minutes?: number;
  readonly isDone: (item: PlanItem) => boolean;
  /** The minutes of the items already done today. */
  readonly spentToday?: number;
}

/**
 * Puts the days on the calendar. Finished items stay on their original day. Overdue items, and
 * items beyond a day's limit, move to the next day (today at the earliest) and come first there.
 */
export function layOutPlan(request: LayOutRequest): PlannedDate[] {
  const { days, start, today, minutes = Infinity, isDone, spentToday = 0 } = request;
  const dates: PlannedDate[] = [];
  let waiting: PlannedItem[] = [];
  for (let dayIndex = 0; dayIndex < days.length || waiting.length > 0; dayIndex += 1) {
    const date = addDays(start, dayIndex);
    const work = days[dayIndex];
    const dayItems = (work?.items ?? []).map((item): PlannedItem => {
      return { ...item, of: work?.day.id ?? "", state: isDone(item) ? "done" : "open" };
    });
    const core = dayItems.filter(({ extra }) => extra !== true);
    const done = core.filter(({ state }) => state === "done");
    const queue = [...waiting, ...core.filter(({ state }) => state === "open")];
    const freeMinutes = date === today ? minutes - spentToday : minutes;
    const count =
      date < today ? 0 : countFitting(queue, freeMinutes, date === today && spentToday > 0 ? 0 : 1);
    const items = [...done, ...queue.slice(0, count), ...dayItems.filter(({ extra }) => extra)];
    if (work !== undefined || items.length > 0) dates.push({ date, work, items });
    waiting = queue.slice(count).map((item) => ({ ...item, state: "moved" }));
  }
  return dates;
}

/** How many items at the front of the queue fit into a day. The first `minCount` always do. */
function countFitting(queue: readonly PlanItem[], minutes: number, minCount: number): number {
  let totalMinutes = 0;
  let count = 0;
  for (const item of queue) {
    totalMinutes += item.minutes;
    if (count >= minCount && totalMinutes > minutes) break;
    count += 1;
  }
  return count;
}
