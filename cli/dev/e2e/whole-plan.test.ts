import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { readIndex } from "../../../graders/katas/catalog/read-index.ts";
import { readCards } from "../../../graders/study/cards/read-cards.ts";
import { logDrillAnswer } from "../../../graders/study/drills/drill-log.ts";
import { cardsNeeded } from "../../../graders/study/plan/is-done.ts";
import type { PlannedItem } from "../../../graders/study/plan/lay-out-plan.ts";
import { findWork } from "../../../graders/study/plan/plan-work.ts";
import { lessonOf } from "../../../graders/study/syllabus/most-asked.ts";
import { daysOf, loadPlan } from "../../../graders/study/plan/plan.ts";
import { addMilestone } from "../../../graders/records/history/milestones.ts";
import { addDays } from "../../../graders/study/calendar-date.ts";
import { appendReview } from "../../../graders/study/cards/review-log.ts";
import { logWalkThroughAction } from "../../../graders/study/walk-throughs/walk-through-log.ts";
import { Candidate } from "./candidate.ts";

const index = await readIndex({ root: PACKAGE_ROOT });
const cards = await readCards({ root: PACKAGE_ROOT });
const sources = { index, stateOf: () => "new" as const };
const work = findWork(loadPlan().days, sources);
const minutesOf = (items: readonly { minutes: number }[]) =>
  items.reduce((sum, { minutes }) => sum + minutes, 0);

const LENGTHS = [undefined, 14, 7] as const;
const workOf = (days: (typeof LENGTHS)[number]) => findWork(daysOf({ days, edition: 2 }), sources);

test.each(LENGTHS)(
  "in the plan of %s days, each has one or two exercises and takes two hours at most",
  (length) => {
    for (const { day, items } of workOf(length)) {
      const core = items.filter(({ extra }) => !extra);
      expect(core.filter(({ kind }) => kind === "kata").map(({ slug }) => slug)).toEqual(day.core);
      expect([1, 2], day.id).toContain(
        core.filter(({ kind }) => !["lesson", "cards", "sketch"].includes(kind)).length,
      );
      expect(minutesOf(core), day.id).toBeLessThanOrEqual(120);
    }
  },
);

test.each(LENGTHS)(
  "in the plan of %s days, no kata comes before one that it builds on",
  (length) => {
    const order = workOf(length).flatMap(({ day }) => day.core ?? []);
    const early = order.flatMap((slug, at) =>
      index
        .find((it) => it.slug === slug)!
        .prerequisites.filter((it) => !order.slice(0, at).includes(it))
        .map((it) => `${slug} needs ${it}`),
    );
    expect(early).toEqual([]);
  },
);

test.each(LENGTHS)(
  "in the plan of %s days, each visit to a lesson asks for five new cards, or all that are left",
  (length) => {
    const open = cards.filter(({ kata }) => kata === undefined).map(lessonOf);
    const visits = workOf(length)
      .flatMap(({ items }) => items)
      .filter(({ kind }) => kind === "cards");
    for (const { slug, step } of visits)
      expect(cardsNeeded(slug, step!), `smallDecks: ${slug}`).toBe(
        Math.min(5 * step!, open.filter((it) => it === slug).length),
      );
  },
);

test("no three days in a row have a hard kata at their core", () => {
  const hard = new Set(index.filter(({ difficulty }) => difficulty >= 4).map(({ slug }) => slug));
  const days = work.map(({ day }) => (day.core?.some((slug) => hard.has(slug)) ? "H" : "."));
  expect(days.join("")).not.toContain("HHH");
});

test("--all names every kata", async () => {
  const words = new Set((await new Candidate().kata("plan", "--all")).split(/[\s,;]+/));
  expect(index.map(({ slug }) => slug).filter((slug) => !words.has(slug))).toEqual([]);
});

const ENDING = { kind: "opened", stage: null, isRevealed: false, stageCount: 5 } as const;

function answersDrills(user: Candidate) {
  const answer = { kind: "flaw", title: "", score: 1, rating: "good", seconds: 60 } as const;
  for (const id of ["a", "b", "c"]) logDrillAnswer(user.dir, { ...answer, id, at: user.at(13, 0) });
}

async function finish(user: Candidate, { kind, slug, step, command }: PlannedItem) {
  const at = user.at(12, 30);
  if (kind === "kata") user.passes(slug);
  if (kind === "worksheet" || kind === "sketch") await user.designs(slug);
  if (kind === "drills") answersDrills(user);
  if (kind === "walk-through") logWalkThroughAction({ now: () => at }, user.dir, slug, ENDING);
  if (kind === "lesson") await user.kata(...command.split(" ").slice(1));
  if (kind === "round") user.holdsMock("design", slug);
  if (kind === "scaling") user.holdsMock("system", slug);
  if (kind === "level") user.passesLevels(slug, step!);
  if (kind === "serve") addMilestone(process, user.dir, `served ${slug}`);
  if (kind !== "cards") return;
  for (const { id } of cards.filter((card) => lessonOf(card) === slug).slice(0, 5 * step!)) {
    appendReview(user.dir, { card: id, at, rating: "good", seconds: 30 });
  }
}

test.each([
  // A different weekday each week.
  { edition: 2, missed: [2, 10, 18, 26, 34], daysOver: 2 },
  { edition: 3, missed: [], daysOver: 0 },
])(
  "in edition $edition, a candidate who misses the days $missed is done $daysOver days after the end",
  async ({ edition, missed, daysOver }) => {
    const user = new Candidate();
    const start = user.today;
    user.write(".kata/plan.json", JSON.stringify({ start, edition }));
    const done: string[] = [];
    for (let nth = 0; nth < 35 + daysOver; nth += 1) {
      if (missed.some((it) => it === nth)) continue;
      user.today = addDays(start, nth);
      const { days } = (await user.json("plan")) as {
        days: { date: string; items: PlannedItem[] }[];
      };
      const today = days.find(({ date }) => date === user.today)?.items ?? [];
      const core = today.filter(({ extra }) => !extra);
      if (core.length > 1) expect(minutesOf(core)).toBeLessThanOrEqual(120);
      for (const item of core) {
        const needed = index.find(({ slug }) => item.kind === "kata" && slug === item.slug);
        const missing = needed?.prerequisites.filter(
          (it) => index.some(({ slug }) => slug === it) && !done.includes(it),
        );
        expect(missing ?? [], `before ${item.slug}`).toEqual([]);
        await finish(user, item);
        done.push(item.slug);
      }
    }
    user.today = addDays(start, 35 + daysOver);
    const end = await user.kata("plan");
    expect(end).toContain(`${done.length} of ${done.length} done`);
    expect(end.match(/✓ [A-Za-z]/g)).toHaveLength(35 + 1); // The legend has one.
  },
);
