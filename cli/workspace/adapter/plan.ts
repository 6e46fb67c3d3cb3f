import { z } from "zod";
import { warnIfDamaged } from "../../../graders/files/index.ts";
import { readMilestones, setMilestone } from "../../../graders/records/index.ts";
import {
  addDays,
  dateOf,
  isCalendarDate,
  lessonNames,
  planForInterview,
  readAgenda,
  readSavedPlan,
  savePlan,
  skipMilestones,
} from "../../../graders/study/index.ts";
import type { PlanApi } from "../api/plan.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

const StepKey = z.string().regex(/^[a-z]+ [\w/-]{1,200}( \d)?$/);

export function localPlan(ctx: LocalContext): PlanApi {
  const LessonName = z
    .string()
    .refine(
      (name) => lessonNames(ctx.root).includes(name.replace(/\/[a-z-]{1,40}$/, "")),
      "there is no such lesson",
    );
  const ComingDate = z
    .string()
    .refine(
      (date) => isCalendarDate(date) && date >= dateOf(ctx.now()),
      "choose today or a later date",
    );
  return {
    today: checked(z.void(), () => readAgenda(ctx)),
    setInterview: checked(
      z.object({ when: ComingDate.or(z.int().min(0).max(365)).nullable() }),
      ({ when }) => {
        const today = dateOf(ctx.now());
        const date = typeof when === "number" ? addDays(today, when) : (when ?? undefined);
        const current = warnIfDamaged(ctx, () => readSavedPlan(ctx.cwd), "A new plan replaces it.");
        savePlan(ctx.cwd, planForInterview(date, today, current));
      },
    ),
    skip: checked(z.object({ key: StepKey, isSkipped: z.boolean() }), ({ key, isSkipped }) => {
      for (const milestone of isSkipped ? [`skipped ${key}` as const] : skipMilestones(key))
        setMilestone(ctx.cwd, milestone, isSkipped);
    }),
    readLessons: checked(z.void(), () =>
      [...readMilestones(ctx.cwd)].flatMap((it) => /^read (.+)/.exec(it)?.[1] ?? []),
    ),
    markLesson: checked(z.object({ name: LessonName, isRead: z.boolean() }), ({ name, isRead }) =>
      setMilestone(ctx.cwd, `read ${name}`, isRead),
    ),
  };
}
