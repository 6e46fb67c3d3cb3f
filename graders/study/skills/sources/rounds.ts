import type { Context } from "../../../model/context.ts";
import { selfRatedScore } from "../../../rounds/design/report/discussion.ts";
import { readDrillAnswers } from "../../drills/drill-log.ts";
import { type PastRound, readPastRounds } from "../../past-rounds/read-past-rounds.ts";
import { isSkill, type Skill } from "../../../designs/problem/skills.ts";
import type { Evidence } from "../evidence.ts";
import { readBuiltSkills } from "./built-skills.ts";
import { firstAnswers } from "./first-answers.ts";

/** `question` identifies the question across drills and interviews. */
type Answer = Omit<Evidence, "discounts"> & { readonly question: string };

/** Evidence from each prediction of which box would fail. */
export async function readPredictionEvidence(ctx: Context, workspace: string): Promise<Evidence[]> {
  const rounds = await readPastRounds(ctx, workspace);
  if (rounds.length === 0) return [];
  const skillOf = await loadSkillOfCheck();
  return withDiscounts(
    rounds.flatMap(({ system, folder, at, predictions }) =>
      predictions.flatMap(({ check, ask, isRight }): Answer | [] => {
        const skill = skillOf(check);
        const origin = { kind: "round", folder } as const;
        const question = `${system} ${check}`;
        return skill === undefined
          ? []
          : { question, skill, at, title: ask, origin, score: Number(isRight) };
      }),
    ),
  );
}

async function loadSkillOfCheck(): Promise<(check: string) => Skill | undefined> {
  const built = readBuiltSkills();
  // Imported lazily, because it loads the grader, which the site's first page must not need.
  if (built === undefined) return (await import("../first-designs/check-skills.ts")).skillOfTest;
  const skills = new Map(Object.entries(built.checks));
  return (check) => skills.get(check);
}

/** Evidence from self-rated answers in drills and interviews. A question asked in both counts as the same question. */
export async function readSpokenEvidence(ctx: Context, workspace: string): Promise<Evidence[]> {
  const drilled = readDrillAnswers(ctx, workspace).flatMap(
    ({ kind, id, skill, at, title, score }): Answer | [] =>
      kind !== "follow-up" || skill === undefined
        ? []
        : { question: id, skill, at, title, score, origin: { kind: "drill", drill: kind, id } },
  );
  const inRounds = (
    await Promise.all((await readPastRounds(ctx, workspace)).map(answersIn))
  ).flat();
  return withDiscounts([...inRounds, ...drilled].toSorted((a, b) => Number(a.at) - Number(b.at)));
}

async function answersIn({ system, folder, at, ...round }: PastRound): Promise<Answer[]> {
  const { followUpId } = await import("../../drills/follow-ups/follow-up-cards.ts");
  const origin = { kind: "round", folder } as const;
  return round.discussion.flatMap((it): Answer | [] => {
    const { ask, skill, followUp, isAnswered } = it;
    const score = selfRatedScore(it);
    // A skipped or unrated question is not evidence.
    if (!isAnswered || !isSkill(skill) || score === undefined) return [];
    const question = followUpId(system, { id: followUp?.id, ask });
    return { question, skill, at, title: ask, origin, score, noun: "self-rated answer" };
  });
}

function withDiscounts(answers: readonly Answer[]): Evidence[] {
  return firstAnswers(answers, ({ question }) => question).map((answer) => {
    const { question: _, ...evidence } = answer;
    return evidence;
  });
}
