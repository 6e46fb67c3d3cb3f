import { plural } from "../../../graders/model/index.ts";
import type { PlanStanding } from "../../../graders/study/index.ts";

/** "1 step", "2 steps". */
export function counted(count: number, noun: string): string {
  return `${count} ${plural(count, noun)}`;
}

export function dayPhrase({ day, days }: PlanStanding): string {
  if (day < 1) return `Your plan starts in ${counted(1 - day, "day")}`;
  return day > days.length
    ? `Your plan's ${days.length} days are over`
    : `Day ${day} of ${days.length}`;
}

export function pacePhrase({ behind, ahead, done, total }: PlanStanding): string {
  if (done === total) return "Plan complete";
  if (behind > 0) return `${counted(behind, "step")} to catch up on`;
  return ahead > 0 ? `${counted(ahead, "step")} ahead` : "On track";
}

export function interviewPhrase({ interview }: PlanStanding): string {
  if (interview === null) return "No interview date yet";
  const { inDays } = interview;
  if (inDays < 0) return `Your interview was ${counted(-inDays, "day")} ago`;
  return `Your interview is ${["today", "tomorrow"][inDays] ?? `in ${inDays} days`}`;
}

/** Undefined if the user's language has made no step optional. */
export function waivedPhrase({ steps }: PlanStanding): string | undefined {
  const { length } = steps.filter(({ typeScriptOnly }) => typeScriptOnly === "waived");
  if (length === 0) return undefined;
  return length === 1
    ? "1 step of this plan is TypeScript only. You chose Python, so it is optional."
    : `${length} steps of this plan are TypeScript only. You chose Python, so they are optional.`;
}
