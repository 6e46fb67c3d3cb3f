import { type LibraryEntry, plural } from "../../graders/index.ts";
import type { Output } from "../context.ts";
import { PAGE_CSS } from "../page/page-css.ts";
import { renderPage } from "../page/render-page.ts";
import { PAGE_MARK } from "../page/write-page.ts";
import { type CalendarDate, dateOf, daysBetween } from "../plan/calendar-date.ts";
import { readKeptPlan } from "../plan/kept-plan.ts";
import { daysOf, loadPlan } from "../plan/plan.ts";
import { nextCommand } from "../practice/next-kata.ts";
import { isByOlderSpec } from "../record/kata-record.ts";
import type { Records } from "../record/records.ts";
import { TRACE_CSS } from "../trace/trace-css.ts";
import { instantOf } from "../workspace/instant.ts";
import { warnIfDamaged } from "../workspace/state-file.ts";
import { interviewsIn, worksheetsIn } from "./design-work.ts";
import type { Status } from "./status-text.ts";
import { streakOf } from "./streak.ts";

const STATES = {
  new: "not started",
  tried: "in progress",
  passed: "✓ passed",
  "gave-up": "gave up",
};

interface Sources {
  readonly workspace: string;
  readonly index: readonly LibraryEntry[];
  readonly records: Records;
  readonly now: Date;
  /** Gets a warning if the plan is damaged. */
  readonly stderr: Output;
}

/** Everything about a workspace on one page. */
export function statusHtml(
  status: Status,
  { workspace, index, records, now, stderr }: Sources,
): string {
  const today = dateOf(now);
  const [worksheets, interviews] = [worksheetsIn(workspace), interviewsIn(workspace)];
  const graded = records.all
    .flatMap(({ grades, regraded }) => grades.filter(({ id }) => !regraded.has(id)))
    .flatMap(({ at }) => instantOf(at) ?? []);
  const streak = streakOf(
    new Set([...graded.map(dateOf), ...[...worksheets, ...interviews].map(({ date }) => date)]),
    today,
  );
  const chapters = [...new Set(index.map(({ chapter }) => chapter))].sort().map((name) => ({
    name,
    katas: index
      .filter(({ chapter }) => chapter === name)
      .map((entry) => {
        const record = records.of(entry.slug);
        const { state, best } = record;
        return {
          slug: entry.slug,
          state,
          label: STATES[state],
          best: best?.points,
          isOld: isByOlderSpec(record, entry),
        };
      }),
  }));
  return renderPage("status/status.html.hbs", {
    ...status,
    mark: PAGE_MARK,
    css: TRACE_CSS + PAGE_CSS,
    today,
    next: status.next && nextCommand(status.next),
    plan: warnIfDamaged({ stderr }, () => planDay(workspace, today)),
    streak: `${streak} ${plural(streak, "day")} in a row`,
    chapters,
    design: [
      { title: "Worksheets", rows: worksheets, command: "kata worksheet twitter" },
      { title: "Mock interviews", rows: interviews, command: "kata interview twitter" },
    ],
  });
}

function planDay(workspace: string, today: CalendarDate): string | undefined {
  const kept = readKeptPlan(workspace);
  if (kept === undefined) return undefined;
  const days = daysOf(loadPlan(), kept.track);
  const elapsed = daysBetween(kept.start, today);
  const day = days[elapsed];
  if (day !== undefined) return `Day ${elapsed + 1} of ${days.length}: ${day.title}`;
  return elapsed < 0 ? `Starts on ${kept.start}` : `All ${days.length} days are over`;
}
