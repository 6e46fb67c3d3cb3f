import type { Context } from "../../model/context.ts";
import { type CalendarDate, dateOf } from "../calendar-date.ts";
import type { Skill } from "../../designs/problem/skills.ts";
import { assessSkills, weakestSkill } from "./assess-skill.ts";
import { readEvidence } from "./read-evidence.ts";

/**
 * The skill that a day's drills train: the weakest by the evidence from before that day, so that it
 * stays the same all day. Undefined while there is no such evidence.
 */
export async function readFocusSkill(
  ctx: Context,
  day: CalendarDate = dateOf(ctx.now()),
): Promise<Skill | undefined> {
  return weakestSkill(assessSkills(await readEvidence(ctx, day), day, { listsReplaced: false }));
}
