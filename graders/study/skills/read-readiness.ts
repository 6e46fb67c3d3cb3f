import type { Context } from "../../model/context.ts";
import { readMilestones } from "../../records/history/milestones.ts";
import { findWorkspace } from "../../records/workspace.ts";
import { addDays, dateOf } from "../calendar-date.ts";
import type { Skill } from "../../designs/problem/skills.ts";
import { type Assessment, assessSkills, weakestSkill } from "./assess-skill.ts";
import { readFocusSkill } from "./focus-skill.ts";
import { readEvidence } from "./read-evidence.ts";
import { adviseOnSkill, type SkillAdvice } from "./skill-advice.ts";

export interface SkillReport extends Assessment {
  readonly advice: SkillAdvice;
}

/** The answer to "Am I ready?". */
export interface Readiness {
  readonly skills: readonly SkillReport[];
  /** The skill that drills focus on, today and tomorrow. Today's work can still change tomorrow's. */
  readonly focus: { readonly today: Skill | null; readonly tomorrow: Skill | null };
}

/**
 * Assesses every skill. A card's title is only its ID until `withCardQuestions` has read the cards.
 * @param listsReplaced see `assessSkills`
 */
export async function readReadiness(
  ctx: Context,
  { listsReplaced = true } = {},
): Promise<Readiness> {
  const today = dateOf(ctx.now());
  const tomorrow = addDays(today, 1);
  const evidence = await readEvidence(ctx, tomorrow);
  const milestones = readMilestones(findWorkspace(ctx.cwd));
  return {
    skills: assessSkills(evidence, today, { listsReplaced }).map((it) => ({
      ...it,
      advice: adviseOnSkill(it, milestones),
    })),
    focus: {
      today: (await readFocusSkill(ctx)) ?? null,
      tomorrow: weakestSkill(assessSkills(evidence, tomorrow, { listsReplaced: false })) ?? null,
    },
  };
}

/** Gives each card its question as a title. Reading the cards is slow, so only a list of evidence does it. */
export async function withCardQuestions(ctx: Context, readiness: Readiness): Promise<Readiness> {
  const pieces = readiness.skills.flatMap(({ evidence }) => evidence);
  if (pieces.every(({ origin }) => origin.kind !== "card")) return readiness;
  const { readCards } = await import("../cards/read-cards.ts");
  const questions = new Map((await readCards(ctx)).map(({ id, question }) => [id, question]));
  const skills = readiness.skills.map((report) => ({
    ...report,
    evidence: report.evidence.map((it) =>
      it.origin.kind === "card" ? { ...it, title: questions.get(it.origin.id) ?? it.title } : it,
    ),
  }));
  return { ...readiness, skills };
}
