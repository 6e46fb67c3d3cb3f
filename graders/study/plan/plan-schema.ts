import { z } from "zod";
import { LEVEL_ORDER } from "../../katas/catalog/read-index.ts";
import { FORMATS } from "../../records/history/rounds.ts";
import type { DaySteps } from "./saved-plan.ts";

const line = z.string().min(1).max(160);
const slug = z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/);

/** One day's topics and exercises. */
const PlanDay = z.strictObject({
  /** Week and day (`1.6`), or a track's letter and step (`b.2`). */
  id: z.string().regex(/^[1-5bia]\.[1-7]$/),
  title: line,
  /** Its name in the overview of all 35 days. */
  label: z.string().min(1).max(12).optional(),
  topics: z.array(line).min(1),
  /** Something to try with pen, paper or a service that you know. */
  practice: line,
  /** The katas of a track's step.  */
  katas: z.array(slug).optional(),
  /** The katas to do first, in this order; the others are extras. Default: the two easiest. */
  core: z.array(slug).max(2).optional(),
  /** Chapters, or a word of one section's heading after a slash: `caching/stale`. Tracks and the first curriculum have none. */
  lessons: z
    .array(z.string().regex(/^[a-z-]+(\/[a-z-]+)?$/))
    .max(2)
    .optional(),
  /** The system of a timed design round. */
  round: slug.optional(),
  /** A system kata to work on, and the level that completes this step of the plan. */
  build: z
    .strictObject({ kata: slug, level: z.int().positive(), minutes: z.int().positive() })
    .optional(),
  /** The whole system of a 45-minute scaling round. */
  scaling: slug.optional(),
  serve: slug.optional(),
  reading: z.strictObject({ command: line, about: line }).optional(),
  /** The system of a first drawing on the board. */
  sketch: slug.optional(),
  /** The system of a design worksheet. */
  worksheet: slug.optional(),
  /** A topic of the judgment cards. */
  cards: slug.optional(),
  /** The format of a mock round. Each format appears on at most one day. */
  mock: z.enum(FORMATS).optional(),
});
export type PlanDay = z.infer<typeof PlanDay> & {
  /** The steps that are planned around designs. */
  readonly steps?: DaySteps;
};

const Weeks = z.strictObject({
  /** What each week is about. */
  weeks: z.array(line).length(5),
  days: z.array(PlanDay).length(35),
});

export const StudyPlan = Weeks.extend({
  /** Plans around lessons that are under way still follow these. */
  shortPlans: z.strictObject({ 7: z.array(PlanDay).length(7), 14: z.array(PlanDay).length(14) }),
  /** A shorter plan for each level. */
  tracks: z.array(
    z.strictObject({ name: z.enum(LEVEL_ORDER), title: line, days: z.array(PlanDay).min(1) }),
  ),
});
export type StudyPlan = z.infer<typeof StudyPlan>;
