import type { Context } from "../../model/context.ts";
import { instantOf } from "../../model/instant.ts";
import type { LibraryEntry } from "../../model/kata.ts";
import type { KataStanding } from "../../records/history/kata-record.ts";
import { readMilestones } from "../../records/history/milestones.ts";
import type { Records } from "../../records/history/records.ts";
import { type CalendarDate, dateOf } from "../calendar-date.ts";
import { readReviews } from "../cards/review-log.ts";
import { findWorkspace } from "../../records/workspace.ts";
import { cachedSheet } from "../worksheets/cached-sheet.ts";
import { type Achievements, isDone } from "./is-done.ts";
import { layOutPlan, type PlannedDate } from "./lay-out-plan.ts";
import type { PlanDay } from "./plan-schema.ts";
import { type PlanStanding, planStanding } from "./plan-standing.ts";
import { findWork, itemKey, type PlanItem, skipMilestones } from "./plan-work.ts";
import { daysOf, loadPlan } from "./plan.ts";
import { ratedCards } from "./rated-cards.ts";
import type { SavedPlan } from "./saved-plan.ts";

/** Nobody makes up for a missed day in one evening, so work beyond this moves to the next day. */
const DEFAULT_DAILY_MINUTES = 120;

/** The published katas, and the user's standing in each. */
export interface Katas {
  readonly index: readonly LibraryEntry[];
  readonly records: Records<KataStanding>;
}

export interface Schedule {
  readonly dates: readonly PlannedDate[];
  readonly standing: PlanStanding;
}

/** A plan on the calendar, with what the user has done of it. A skipped item becomes an extra. */
export async function readSchedule(
  ctx: Context,
  chosen: SavedPlan,
  katas: Katas,
): Promise<Schedule> {
  const { index, records } = katas;
  const today = dateOf(ctx.now());
  const days = daysOf(loadPlan(chosen), chosen);
  const achieved = await readAchievements(ctx, days, katas);
  const isSkipped = (item: PlanItem): boolean =>
    skipMilestones(itemKey(item)).some((it) => achieved.milestones.has(it)) &&
    !isDone(item, achieved);
  const work = findWork(days, index, (slug) => records.of(slug).state).map(({ day, items }) => ({
    day,
    items: items.map((item) =>
      isSkipped(item) ? { ...item, extra: true, isSkipped: true } : item,
    ),
  }));
  const dates = layOutPlan({
    days: work,
    start: chosen.start,
    today,
    isDone: (item) => isDone(item, achieved),
    spentToday: minutesSpent(
      records,
      work.flatMap(({ items }) => items),
      today,
    ),
    minutes: chosen.minutes ?? DEFAULT_DAILY_MINUTES,
  });
  return { dates, standing: planStanding(dates, chosen, today) };
}

async function readAchievements(
  ctx: Context,
  days: readonly PlanDay[],
  { index, records }: Katas,
): Promise<Achievements> {
  const workspace = findWorkspace(ctx.cwd);
  const rated = ratedCards(readReviews(workspace, ctx), index);
  // Reading every card takes longer than the rest of the plan, and only the first edition has topics.
  const cards =
    rated.length > 0 && days.some((day) => day.cards !== undefined)
      ? await (await import("../cards/read-cards.ts")).readCards(ctx)
      : [];
  const systems = new Set(
    days.flatMap(({ worksheet = [], sketch = [] }) => [worksheet, sketch].flat()),
  );
  const sheets = [...systems].map(async (it) => [it, await cachedSheet(workspace, it)] as const);
  return {
    records,
    rated,
    milestones: readMilestones(workspace),
    topicCards: cards.map(({ id }) => id),
    sheets: new Map(await Promise.all(sheets)),
  };
}

/** The planned minutes of the katas that were first solved today. */
function minutesSpent(
  records: Katas["records"],
  items: readonly PlanItem[],
  today: CalendarDate,
): number {
  return items
    .filter(({ kind, slug }) => {
      const solvedAt = instantOf(records.of(slug).solvedAt);
      return kind === "kata" && solvedAt !== undefined && dateOf(solvedAt) === today;
    })
    .reduce((sum, { minutes }) => sum + minutes, 0);
}
