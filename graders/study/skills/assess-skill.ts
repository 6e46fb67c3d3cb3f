import { sum } from "../../designs/quantity/score.ts";
import type { CalendarDate } from "../calendar-date.ts";
import { type Skill, SKILLS } from "../../designs/problem/skills.ts";
import {
  type SourcedEvidence,
  unfaded,
  type WeighedEvidence,
  weighEvidence,
} from "./weigh-evidence.ts";

/** Thresholds for a skill's standing. Self-rated answers alone can never reach `enoughWeight`. */
export const LIMITS = {
  enoughWeight: 4,
  enoughPieces: 2,
  weakBelowPercent: 60,
  strongPercent: 80,
  strongWeight: 8,
  /** "Strong" also needs good designs of `strongSystems` problems, with a total weight of `strongDesignWeight`. */
  strongSystems: 2,
  strongDesignWeight: 3,
} as const;

export type SkillStanding = "not-enough" | "needs-work" | "getting-there" | "strong";

export interface Assessment {
  readonly skill: Skill;
  readonly name: string;
  readonly standing: SkillStanding;
  /** Whether age alone has lowered a good standing. */
  readonly isRefresherDue: boolean;
  /** The weighted average of the scores. Null without any evidence. */
  readonly percent: number | null;
  readonly weight: number;
  /** Newest first. */
  readonly evidence: readonly WeighedEvidence[];
}

/**
 * Every skill as it stands on a date, in the order of `SKILLS`.
 * @param listsReplaced whether `evidence` also has the pieces that newer work has replaced
 */
export function assessSkills(
  all: readonly SourcedEvidence[],
  on: CalendarDate,
  { listsReplaced = true } = {},
): Assessment[] {
  return (Object.keys(SKILLS) as Skill[]).map((skill) => {
    const evidence = weighEvidence(
      all.filter((it) => it.skill === skill),
      on,
      !listsReplaced,
    );
    const counted = evidence.filter((it) => it.weight > 0);
    const now = totalOf(counted);
    const isRefresherDue = hasFaded(totalOf(counted.map(unfaded)), now);
    return { skill, name: SKILLS[skill].name, ...now, isRefresherDue, evidence };
  });
}

type Total = Pick<Assessment, "standing" | "percent" | "weight">;

function totalOf(counted: readonly WeighedEvidence[]): Total {
  const weight = sum(counted.map((it) => it.weight));
  const earned = sum(counted.map((it) => it.weight * it.score));
  const percent = weight === 0 ? null : Math.round((100 * earned) / weight);
  return { standing: standingOf(counted, weight, percent ?? 0), percent, weight };
}

/** Whether a good standing dropped only because its evidence aged, and not because of recent mistakes. */
function hasFaded(ageless: Total, { standing, percent }: Total): boolean {
  if (ageless.standing === "strong" && standing === "getting-there")
    return (percent ?? 0) >= LIMITS.strongPercent;
  const wasGood = ageless.standing === "strong" || ageless.standing === "getting-there";
  return wasGood && standing === "not-enough" && (percent ?? 0) >= LIMITS.weakBelowPercent;
}

function standingOf(
  counted: readonly WeighedEvidence[],
  weight: number,
  percent: number,
): SkillStanding {
  if (weight < LIMITS.enoughWeight || counted.length < LIMITS.enoughPieces) return "not-enough";
  if (percent < LIMITS.weakBelowPercent) return "needs-work";
  const isStrong =
    percent >= LIMITS.strongPercent && weight >= LIMITS.strongWeight && restsOnDesigns(counted);
  return isStrong ? "strong" : "getting-there";
}

function restsOnDesigns(evidence: readonly WeighedEvidence[]): boolean {
  const good = evidence.filter(isGoodDesign);
  return (
    new Set(good.map(({ title }) => title)).size >= LIMITS.strongSystems &&
    sum(good.map(({ weight }) => weight)) >= LIMITS.strongDesignWeight
  );
}

export function isGoodDesign({ source, score, weight }: WeighedEvidence): boolean {
  return source === "designs" && weight > 0 && 100 * score >= LIMITS.strongPercent;
}

/**
 * A skill whose latest work needed help comes first. The skills that need work follow,
 * and then the others with a score below the strong mark,
 * lowest score first. After those comes the skill with the least evidence, and last the strong ones.
 */
export function weakestSkill(skills: readonly Assessment[]): Skill | undefined {
  if (skills.every(({ weight }) => weight === 0)) return undefined;
  const first = ({ standing, evidence: [latest] }: Assessment): number =>
    latest?.withHelp && !latest.discounts.includes("old") ? 2 : Number(standing === "needs-work");
  const last = ({ standing }: Assessment): number => Number(standing === "strong");
  const capped = ({ standing, percent }: Assessment): number =>
    Math.min(percent ?? 100, standing === "strong" ? 100 : LIMITS.strongPercent);
  // Of two equally low scores, the one with more evidence is more certain.
  const byWeight = (a: Assessment, b: Assessment): number =>
    capped(a) < LIMITS.strongPercent ? b.weight - a.weight : a.weight - b.weight;
  return skills.toSorted(
    (a, b) => first(b) - first(a) || last(a) - last(b) || capped(a) - capped(b) || byWeight(a, b),
  )[0]?.skill;
}
