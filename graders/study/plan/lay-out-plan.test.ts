import { expect, test } from "vitest";
import { DAYS } from "../../fixtures/sample-days.ts";
import { addDays } from "../calendar-date.ts";
import { layOutPlan, type PlannedDate } from "./lay-out-plan.ts";
import type { PlanItem } from "./plan-item.ts";

function summarize(dates: readonly PlannedDate[]): string[] {
  return dates.map(
    ({ date, items }) => `${date} ${items.map(({ slug, state }) => `${slug}:${state}`).join(" ")}`,
  );
}
const done =
  (...slugs: string[]) =>
  ({ slug }: PlanItem): boolean =>
    slugs.includes(slug);

test("unfinished items move to the next day", () => {
  const request = { days: DAYS, start: "2026-11-20" };
  expect(summarize(layOutPlan({ ...request, today: "2026-11-20", isDone: done() }))).toEqual([
    "2026-11-20 a:open",
    "2026-11-21 b:open",
    "2026-11-22 c:open",
  ]);
  expect(summarize(layOutPlan({ ...request, today: "2026-11-22", isDone: done("b") }))).toEqual([
    "2026-11-20 ",
    "2026-11-21 b:done",
    "2026-11-22 a:moved c:open",
  ]);
  expect(summarize(layOutPlan({ ...request, today: "2026-12-24", isDone: done("a") }))).toEqual([
    "2026-11-20 a:done",
    "2026-11-21 ",
    "2026-11-22 ",
    "2026-12-24 b:moved c:moved",
  ]);
});

const item = (kind: PlanItem["kind"], slug: string, minutes: number) => ({
  kind,
  slug,
  minutes,
  title: slug,
  command: slug,
});
const MIXED_DAYS = DAYS.slice(0, 2).map(({ day }, nth) => ({
  day,
  items: [
    item("lesson", `read${nth}`, 10),
    item("kata", `code${nth}`, 50),
    item("worksheet", `draw${nth}`, 40),
    item("walk-through", `walk${nth}`, 20),
  ],
}));

test.each([
  [-1, ""],
  [0, ""],
  [1, "draw0 walk0"],
  [2, "draw0 walk0 draw1 walk1"],
  [3, "read0 draw0 walk0 read1 draw1 walk1"],
  [4, "read0 code0 draw0 walk0 read1 code1 draw1 walk1"],
])("%d days of an hour keep designs first, then lessons, then code: %s", (days, kept) => {
  const start = "2026-11-20";
  const request = { days: MIXED_DAYS, start, today: start, minutes: 60, isDone: done() };
  const items = layOutPlan({ ...request, interview: addDays(start, days) }).flatMap(
    (it) => it.items,
  );
  expect(
    items
      .filter(({ extra }) => !extra)
      .map(({ slug }) => slug)
      .join(" "),
  ).toBe(kept);
  expect(items.filter(({ extra, isLeftOut }) => !extra || isLeftOut)).toHaveLength(8);
});

test("a day stays within its limit, but always gets one kata", () => {
  const request = { days: DAYS, start: "2026-11-20", today: "2026-11-21", isDone: done() };
  expect(summarize(layOutPlan({ ...request, minutes: 69 }))).toEqual([
    "2026-11-20 ",
    "2026-11-21 a:moved",
    "2026-11-22 b:moved",
    "2026-11-23 c:moved",
  ]);
  expect(summarize(layOutPlan({ ...request, minutes: 70 }))[1]).toBe("2026-11-21 a:moved b:open");
  expect(summarize(layOutPlan({ ...request, minutes: 10 }))).toHaveLength(4);
  const later = { ...request, minutes: 69, isDone: done("a"), spentToday: 30 };
  expect(summarize(layOutPlan(later)).slice(0, 3)).toEqual([
    "2026-11-20 a:done",
    "2026-11-21 ",
    "2026-11-22 b:moved",
  ]);
});
