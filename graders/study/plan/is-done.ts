import { weaklyMemoized } from "../../designs/text/memoized.ts";
import { dateOf } from "../calendar-date.ts";
import type { DrillAnswer } from "../drills/drill-log.ts";
import { isFull } from "../drills/split-sets.ts";
import { topicOf } from "../syllabus/card-topic.ts";
import type { KataStanding } from "../../records/history/kata-record.ts";
import { type Records, mocksOf } from "../../records/history/records.ts";
import { isEmptyRound, type MockEnd } from "../../records/history/rounds.ts";
import { MAX_NEW_PER_DAY } from "../cards/plan-cards.ts";
import type { WalkThroughEvent } from "../walk-throughs/walk-through-log.ts";
import { earnedBy } from "../worksheets/design-milestones.ts";
import type { SheetStanding } from "../worksheets/sheet-standing.ts";
import { CORE } from "../syllabus/most-asked.ts";
import type { PlanItem } from "./plan-item.ts";
import type { RatedCard } from "./rated-cards.ts";
import { curriculumOf, type SavedPlan } from "./saved-plan.ts";
import { completingEvent } from "./walk-through-levels.ts";

/** The rule of `isDone`, in words for the user. */
export const GOALS: Readonly<Record<PlanItem["kind"], string>> = {
  lesson: "Read it, and mark it as read at its end.",
  kata: "A kata is a short coding exercise. It is done once the grader calls it solved.",
  level: "Write the service. It is done once you pass that level.",
  scaling: "Fix a service that breaks under load. It is done once you finish with some points.",
  serve: "Start your service, and try it in a browser.",
  sketch:
    "Try the estimates or skip them. Draw a few boxes, trace one request through them, and open Review.",
  worksheet:
    "Explain each choice aloud. Take about 30 minutes to scope, draw, trace and review, and the rest to fix and defend. When your time is up, go on to our walk-through, even if you have not finished.",
  "walk-through":
    "Start from a simple design. At each stage, see what breaks, and fix it on the board.",
  drills: "Short questions on your weakest skill, and on the problems that you have met.",
  mock: "Code against the clock, and think aloud. It is done once you finish with code that earns points.",
  round:
    "An interviewer questions your design. Answer aloud, as you would on the day. It is done once you finish with a design on the board, and have passed or used a third of the time.",
  cards: "Answer each question aloud, then compare your answer with ours.",
  "night-before":
    "One page has your repeated mistakes, your latest designs and the numbers to know. Read it, and then rest.",
};

/** The goals for a beginner, who designs a problem after its walk-through. */
export const BEGINNER_GOALS: typeof GOALS = {
  ...GOALS,
  "walk-through":
    "See what breaks, and fix it on the board. A stage is done once it is solved, with or without help.",
  worksheet:
    "Rebuild from memory what you fixed in the walk-through. Draw it, trace its requests, and work through the challenges in Review. If you get stuck, choose “I don’t know”.",
};

/** All that the user has done. */
export interface Achievements {
  readonly records: Records<KataStanding>;
  readonly milestones: ReadonlySet<string>;
  readonly rated: readonly RatedCard[];
  /** The IDs of all cards on the plan's topics. */
  readonly topicCards: readonly string[];
  /** By design problem. */
  readonly sheets: ReadonlyMap<string, SheetStanding | undefined>;
  readonly walkThroughs: readonly WalkThroughEvent[];
  readonly drills: readonly DrillAnswer[];
}

/** How many cards complete a lesson's card step: one day's new cards per visit. A topic needs all its cards instead. */
export function cardsNeeded(lesson: string, visits: number): number {
  return Math.min(visits * MAX_NEW_PER_DAY, CORE.smallDecks[lesson] ?? Infinity);
}

function completesStep(round: MockEnd): boolean {
  return !isEmptyRound(round) && round.isAbandoned !== true;
}

export function isDone(
  item: PlanItem,
  { records, milestones, rated, topicCards, sheets, walkThroughs, drills }: Achievements,
  plan: Pick<SavedPlan, "edition" | "isBeginner">,
): boolean {
  const { kind, slug, step, minutes } = item;
  const { isComplete, hasEnoughPoints } = earnedBy(slug, milestones, sheets.get(slug));
  const isDrawn = isComplete || sheets.get(slug)?.isDrawn === true;
  const walked = walkThroughs.filter(({ system }) => system === slug);
  switch (kind) {
    case "lesson":
      return milestones.has(`read ${slug}`);
    case "kata":
      return records.of(slug).isSolved;
    case "level":
      return records.of(slug).isSolved || records.of(slug).levelsPassed >= (step ?? 1);
    case "scaling": {
      const { mocks, isSolved, levelsPassed } = records.of(slug);
      // Earlier curricula had the kata's first levels in place of this step, so passing those also completes it.
      const countsLevels = curriculumOf(plan) !== "designs" && (isSolved || levelsPassed > 0);
      return countsLevels || mocks.some((it) => it.format === "system" && !isEmptyRound(it));
    }
    case "serve":
      return milestones.has(`served ${slug}`);
    case "night-before":
      // A look on an earlier day does not count, since the page changes with each design.
      return [...milestones].some((it) => it.startsWith("reviewed ") && it >= `reviewed ${slug}`);
    case "sketch":
      return isDrawn;
    case "worksheet":
      // If a walk-through follows, a drawn design is done once the user opens that walk-through, whatever its
      // points.
      return (
        isComplete ||
        (curriculumOf(plan) === "designs" && !plan.isBeginner
          ? isDrawn && walked.length > 0
          : hasEnoughPoints)
      );
    case "walk-through":
      return completingEvent(item, walked, plan.isBeginner) !== undefined;
    case "drills":
      return isFull(drillsByDate(drills).get(slug) ?? [], minutes);
    case "mock":
      return finishedMock(slug, records) !== undefined;
    case "round":
      return finishedRounds(slug, records).length >= (step ?? 1);
    case "cards": {
      if (step !== undefined)
        return rated.filter(({ lesson }) => lesson === slug).length >= cardsNeeded(slug, step);
      const own = topicCards.filter((id) => topicOf({ id }) === slug);
      return own.length > 0 && own.every((id) => rated.some((card) => card.id === id));
    }
  }
}

/** The design interviews on a problem that complete a step, oldest first. */
export function finishedRounds(
  slug: string,
  records: Achievements["records"],
): KataStanding["mocks"] {
  return records.of(slug).mocks.filter((it) => it.format === "design" && completesStep(it));
}

/** The first mock interview that completes the `mock` step with this slug. */
export function finishedMock(
  slug: string,
  records: Achievements["records"],
): KataStanding["mocks"][number] | undefined {
  return mocksOf(records).find(
    (it) => [it.format, `${it.format}/${it.kata}`].includes(slug) && completesStep(it),
  );
}

const drillsByDate = weaklyMemoized((drills: Achievements["drills"]) =>
  Map.groupBy(drills, ({ at }) => dateOf(at)),
);
