import type { PlannedDate } from "../../../../graders/practice/plan/lay-out-plan.ts";
import type { PlanItem } from "../../../../graders/practice/plan/plan-work.ts";
import type { CalendarDate } from "../../../../graders/practice/schedule/calendar-date.ts";
import { MARKS } from "../../../ui/terminal/marks.ts";
import type { Style } from "../../../ui/terminal/style.ts";

const CELL = 15;
const WEEKS = [1, 2, 3, 4, 5];

/** The columns that the grid needs. */
export const GRID_WIDTH: number = 2 + CELL * WEEKS.length;

/** All 35 days in nine lines: a column for each week, and a mark for what is done or left over. */
export function planGrid(
  dates: readonly PlannedDate[],
  today: CalendarDate,
  isDone: (item: PlanItem) => boolean,
  style: Style,
): string {
  const cell = (id: string): string => {
    const { date = "", work } = dates.find((it) => it.work?.day.id === id) ?? {};
    const label = ` ${work?.day.label ?? id}`.padEnd(CELL - 1);
    if (date === today) return style.bold(`>${label}`);
    const core = work?.items.filter(({ extra }) => !extra) ?? [];
    if (core.length > 0 && core.every(isDone)) return `${style.green(MARKS.good)}${label}`;
    return `${date < today ? style.yellow(MARKS.part) : MARKS.none}${label}`;
  };
  const rows = [1, 2, 3, 4, 5, 6, 7].map(
    (day) => `${style.dim(`${day}`)} ${WEEKS.map((week) => cell(`${week}.${day}`)).join("")}`,
  );
  const head = `  ${WEEKS.map((week) => `  Week ${week}`.padEnd(CELL)).join("")}`;
  const legend = `${MARKS.good} done   ${MARKS.part} carried over   > today`;
  return [style.dim(head.trimEnd()), ...rows.map((row) => row.trimEnd()), style.dim(legend)].join(
    "\n",
  );
}
