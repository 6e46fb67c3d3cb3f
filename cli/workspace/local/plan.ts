import { z } from "zod";
import { lessonNames } from "../../../graders/practice/plan/lesson.ts";
import { readMilestones, setMilestone } from "../../../graders/practice/record/milestones.ts";
import type { PlanApi } from "../api/plan.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

export function localPlan(ctx: LocalContext): PlanApi {
  const LessonName = z
    .string()
    .refine(
      (name) => lessonNames(ctx.root).includes(name.replace(/\/[a-z-]{1,40}$/, "")),
      "there is no such lesson",
    );
  return {
    readLessons: checked(z.void(), () => {
      const milestones = readMilestones(ctx.cwd);
      return lessonNames(ctx.root).filter((name) => milestones.has(`read ${name}`));
    }),
    markLesson: checked(z.object({ name: LessonName, isRead: z.boolean() }), ({ name, isRead }) =>
      setMilestone(ctx.cwd, `read ${name}`, isRead),
    ),
  };
}
