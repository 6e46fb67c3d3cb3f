import {
  type Discount,
  LIMITS,
  type Readiness,
  type SkillReport,
  type SkillStanding,
  SKILLS,
  type WeighedEvidence,
} from "../../../../graders/study/index.ts";
import { counted } from "../plan-phrases.ts";

export const STANDINGS: Readonly<Record<SkillStanding, string>> = {
  strong: "Strong",
  "getting-there": "Getting there",
  "needs-work": "Needs work",
  "not-enough": "Not enough to say",
};

export const NOT_MEASURED =
  "This predicts no hiring decision. kata does not measure how you talk, how you clarify a task, or how you weigh trade-offs aloud, so practice those with another person.";

const DISCOUNTS: Readonly<Record<Discount, string>> = {
  untimed: "It was untimed, with kata's feedback at hand.",
  revised: "kata did not see its first version, so you may have corrected it.",
  "answer-seen": "You had opened our answer before.",
  hint: "You had taken a hint.",
  repeat: "It was not your first try.",
  old: "It is more than 30 days old.",
  partial: "You drew only some of its requests.",
  "few-checks": "It put this skill to only one or two checks.",
};

const COUNTS: Readonly<Record<SkillStanding, readonly [one: string, several: string]>> = {
  strong: ["1 skill is strong.", "# skills are strong."],
  "getting-there": ["1 skill is getting there.", "# skills are getting there."],
  "needs-work": ["1 skill needs work.", "# skills need work."],
  "not-enough": ["1 skill has too little evidence.", "# skills have too little evidence."],
};

/** The short answer to "Am I ready?". */
export function readinessText({ skills }: Readiness): string {
  if (skills.every(({ standing }) => standing === "not-enough"))
    return "There is not enough to say yet. Two designs of your own and a few drills will begin to tell.";
  const sentences = Object.entries(COUNTS).flatMap(([standing, [one, several]]) => {
    const count = skills.filter((it) => it.standing === standing).length;
    if (count === 0) return [];
    return count === 1 ? one : several.replace("#", String(count));
  });
  return sentences.join(" ");
}

/** Undefined while the drills have no skill to prefer. */
export function focusText({ focus: { today, tomorrow } }: Readiness): string | undefined {
  if (tomorrow === null) return undefined;
  const { name } = SKILLS[tomorrow];
  if (today === tomorrow)
    return `Today's drills focus on ${name}. As things stand, so will tomorrow's.`;
  const next = `As things stand, tomorrow's drills will focus on ${name}.`;
  return today === null ? next : `Today's drills focus on ${SKILLS[today].name}. ${next}`;
}

/** "2 designs", "5 drills": the evidence that counts, weightiest kind first. */
export function basisOf({ evidence }: SkillReport): string[] {
  const nouns = evidence
    .filter(({ weight }) => weight > 0)
    .toSorted((a, b) => b.fullWeight - a.fullWeight)
    .map(({ noun }) => noun);
  return [...new Set(nouns)].map((noun) => counted(nouns.filter((it) => it === noun).length, noun));
}

/** Why a skill has its standing. */
export function reasonText({ standing, percent, weight }: SkillReport): string {
  const { enoughWeight, enoughPieces, weakBelowPercent, strongPercent, strongWeight } = LIMITS;
  if (percent === null) return "None of your work has put this skill to the test yet.";
  if (standing === "not-enough")
    return `Your evidence has a weight of ${weightText(weight)}. A standing needs a weight of ${enoughWeight}, from at least ${enoughPieces} pieces of work.`;
  const score = `You got ${percent}% right, on evidence with a weight of ${weightText(weight)}.`;
  if (standing === "strong") return score;
  if (standing === "needs-work") return `${score} Below ${weakBelowPercent}%, a skill needs work.`;
  if (percent < strongPercent) return `${score} A strong skill needs ${strongPercent}%.`;
  return weight < strongWeight
    ? `${score} That is good, but a strong skill needs a weight of ${strongWeight}.`
    : `${score} That is good, but a strong skill also needs your own designs of ${LIMITS.strongSystems} systems that got it right, with a weight of ${LIMITS.strongDesignWeight} together.`;
}

export function resultText({ score, origin }: WeighedEvidence): string {
  if (origin.kind === "kata") return score === 1 ? "Solved" : "Gave up";
  return `${Math.round(100 * score)}% right`;
}

/** How much a piece counts, and why. */
export function countsText({ noun, weight, fullWeight, discounts }: WeighedEvidence): string {
  if (weight === 0) return "It no longer counts, because newer work of this kind has replaced it.";
  const article = /^[aeiou]/.test(noun) ? "an" : "a";
  if (discounts.length === 0)
    return `Weight ${weightText(weight)}, the full weight of ${article} ${noun}.`;
  const reasons = discounts.map((it) => DISCOUNTS[it]).join(" ");
  return `Weight ${weightText(weight)} instead of ${weightText(fullWeight)}. ${reasons}`;
}

export function kindText({ origin, noun, source }: WeighedEvidence): string {
  if (origin.kind === "round")
    return source === "designs" ? "first design in a timed round" : `${noun} in a timed round`;
  return origin.kind === "design" ? "your own design" : noun;
}

function weightText(weight: number): string {
  return String(Number(weight.toFixed(2)));
}
