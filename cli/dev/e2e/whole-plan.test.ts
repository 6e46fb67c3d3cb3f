import { expect, test } from "vitest";
import { topicOf, PACKAGE_ROOT, readCards, readIndex } from "../../../graders/index.ts";
import type { PlannedItem } from "../../../graders/practice/plan/lay-out-plan.ts";
import { findWork } from "../../../graders/practice/plan/plan-work.ts";
import { loadPlan } from "../../../graders/practice/plan/plan.ts";
import { addDays } from "../../../graders/practice/schedule/calendar-date.ts";
import { appendReview } from "../../../graders/practice/schedule/review-log.ts";
import { Candidate } from "./candidate.ts";

const index = await readIndex({ root: PACKAGE_ROOT });
const cards = await readCards({ root: PACKAGE_ROOT });
const work = findWork(loadPlan().days, index, () => "new");
const minutesOf = (items: readonly { minutes: number }[]) =>
  items.reduce((sum, { minutes }) => sum + minutes, 0);

test.each(work)("day $day.id has one core exercise, or two that take 90 minutes at most", (it) => {
  const core = it.items.filter(({ extra }) => !extra);
  const katas = core.filter(({ kind }) => kind === "kata").map(({ slug }) => slug);
  expect(katas).toEqual(it.day.core);
  expect([1, 2]).toContain(core.length);
  if (core.length === 2) expect(minutesOf(core)).toBeLessThanOrEqual(90);
});

test("no kata comes before one that it builds on", () => {
  const dayOf = new Map(index.map(({ slug, plan }) => [slug, plan]));
  const early = index.flatMap(({ slug, plan, prerequisites }) =>
    prerequisites.filter((it) => (dayOf.get(it) ?? "") > plan).map((it) => `${slug} needs ${it}`),
  );
  expect(early).toEqual([]);
});

test("no three days in a row have a hard kata at their core", () => {
  const hard = new Set(index.filter(({ difficulty }) => difficulty >= 4).map(({ slug }) => slug));
  const days = work.map(({ day }) => (day.core?.some((slug) => hard.has(slug)) ? "H" : "."));
  expect(days.join("")).not.toContain("HHH");
});

test("--all names every kata", async () => {
  const words = new Set((await new Candidate().kata("plan", "--all")).split(/[\s,;]+/));
  expect(index.map(({ slug }) => slug).filter((slug) => !words.has(slug))).toEqual([]);
});

async function finish(user: Candidate, { kind, slug }: PlannedItem) {
  const at = user.at(12, 30);
  if (kind === "kata") user.passes(slug);
  if (kind === "worksheet") await user.kata("worksheet", slug);
  if (kind === "mock") user.holdsMock(slug);
  if (kind !== "cards") return;
  for (const { id } of cards.filter((card) => topicOf(card) === slug)) {
    appendReview(user.dir, { card: id, at, rating: "good", seconds: 30 });
  }
}

test("a candidate who misses a day a week is done within two days of the end", async () => {
  const user = new Candidate();
  const start = user.today;
  await user.kata("plan", "--start", "today");
  const done: string[] = [];
  for (let nth = 0; nth < 37; nth += 1) {
    // A different weekday each week.
    if ([2, 10, 18, 26, 34].includes(nth)) continue;
    user.today = addDays(start, nth);
    const { days } = (await user.json("plan")) as {
      days: { date: string; items: PlannedItem[] }[];
    };
    const today = days.find(({ date }) => date === user.today)?.items ?? [];
    const core = today.filter(({ extra }) => !extra);
    if (core.length > 1) expect(minutesOf(core)).toBeLessThanOrEqual(120);
    for (const item of core) {
      const needed = index.find(({ slug }) => item.kind === "kata" && slug === item.slug);
      const open = needed?.prerequisites.filter(
        (it) => index.some(({ slug }) => slug === it) && !done.includes(it),
      );
      expect(open ?? [], `before ${item.slug}`).toEqual([]);
      await finish(user, item);
      done.push(item.slug);
    }
  }
  user.today = addDays(start, 37);
  const end = await user.kata("plan");
  expect(end).toContain(`${done.length} of ${done.length} done`);
  expect(end.match(/✓ [A-Za-z]/g)).toHaveLength(35 + 1); // The legend has one.
});
