import { warnIfDamaged } from "../../../../graders/files/index.ts";
import {
  addDays,
  dateOf,
  makePlan,
  readKatas,
  readSavedPlan,
  readSchedule,
  type SavedPlan,
  type Schedule,
} from "../../../../graders/study/index.ts";
import type { PlanAnswers } from "../../api/plan.ts";
import type { LocalContext } from "../local-context.ts";

/** The plan that these answers lead to. It is not saved. */
export async function planFor(
  ctx: LocalContext,
  { when, ...choices }: PlanAnswers,
): Promise<SavedPlan> {
  const interview = typeof when === "number" ? addDays(dateOf(ctx.now()), when) : when;
  const current = warnIfDamaged(ctx, () => readSavedPlan(ctx.cwd), "A new plan replaces it.");
  return await makePlan(
    ctx,
    { ...choices, interview },
    current,
    await readKatas(ctx, choices.language),
  );
}

export async function previewPlan(
  ctx: LocalContext,
  answers: PlanAnswers,
): Promise<Schedule["standing"]> {
  const plan = await planFor(ctx, answers);
  return (await readSchedule(ctx, plan, await readKatas(ctx, answers.language))).standing;
}
