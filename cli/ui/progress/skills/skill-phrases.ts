import {
  type Discount,
  LIMITS,
  type Readiness,
  type SkillReport,
  type SkillStanding,
  SKILLS,
  type WeighedEvidence,
} from "../../../../graders/study/index.ts";

export type ShownStanding = SkillStanding | "refresher-due";

export function shownStanding({ standing, isRefresherDue }: SkillReport): ShownStanding {
  return isRefresherDue ? "refresher-due" : standing;
}

export const STANDINGS: Readonly<Record<ShownStanding, string>> = {
  "refresher-due": "Refresher due",
  strong: "Strong",
  "getting-there": "Getting there",
  "needs-work": "Needs work",
  "not-enough": "Not enough to say",
};

export const NOT_MEASURED =
  "This predicts no hiring decision. kata does not measure how you talk, how you clarify a task, or how you weigh trade-offs aloud, so practice those with another person.";

const DISCOUNTS: Readonly<Record<Discount, string>> = {
  untimed: "It was untimed.",
  revised: "kata did not see its first version, so you may have corrected it.",
  "answer-seen": "You had opened our answer before.",
  hint: "You had taken a hint.",
  repeat: "It was not your first try.",
  old: "It is more than 30 days old.",
  partial: "You drew only some of its requests.",
  "few-checks": "It put this skill to only one or two checks.",
};

type Forms = readonly [one: string, several: string];

/** Nouns for each source of evidence, the most informative source first. */
const WORK: Readonly<Record<WeighedEvidence["source"], Forms>> = {
  designs: ["design", "designs"],
  drills: ["drill", "drills"],
  levels: ["stage", "stages"],
  katas: ["kata", "katas"],
  friends: ["rated answer", "rated answers"],
  predictions: ["prediction", "predictions"],
  followUps: ["follow-up", "follow-ups"],
  cards: ["card", "cards"],
};

const COUNTS: Readonly<Record<ShownStanding, Forms>> = {
  strong: ["1 skill is strong.", "# skills are strong."],
  "refresher-due": ["1 skill is due for a refresher.", "# skills are due for a refresher."],
  "getting-there": ["1 skill is getting there.", "# skills are getting there."],
  "needs-work": ["1 skill needs work.", "# skills need work."],
  "not-enough": ["For 1 skill, it is too early to say.", "For # skills, it is too early to say."],
};

/** The short answer to "Am I ready?". */
export function readinessText({ skills }: Readiness): string {
  if (skills.every((it) => shownStanding(it) === "not-enough"))
    return "There is not enough to say yet. Two designs of your own and a few drills will begin to tell.";
  const sentences = Object.entries(COUNTS).flatMap(([standing, [one, several]]) => {
    const count = skills.filter((it) => shownStanding(it) === standing).length;
    if (count === 0) return [];
    return count === 1 ? one : several.replace("#", String(count));
  });
  return sentences.join(" ");
}

/** Names the skill that the drills focus on. Undefined if tomorrow's drills have no focus. */
export function focusText({ focus: { today, tomorrow } }: Readiness): string | undefined {
  if (tomorrow === null) return undefined;
  const { name } = SKILLS[tomorrow];
  if (today === tomorrow)
    return `Today's drills focus on ${name}. As things stand, so will tomorrow's.`;
  const next = `As things stand, tomorrow's drills will focus on ${name}.`;
  return today === null ? next : `Today's drills focus on ${SKILLS[today].name}. ${next}`;
}

/** One phrase for each source of evidence that counts, such as "Correct in your last 3 designs". */
export function recordOf({ evidence }: SkillReport): string[] {
  return Object.entries(WORK).flatMap(([source, [one, several]]) => {
    const pieces = evidence.filter((it) => it.source === source && it.weight > 0);
    const { length: count } = pieces;
    const right = pieces.filter(({ score }) => 100 * score >= LIMITS.strongPercent).length;
    if (count === 0) return [];
    const missed = pieces.every(isFixed) ? "Fixed" : "Missed";
    if (count === 1) return `${right === 1 ? "Correct" : missed} in your last ${one}`;
    if (right === count) return `Correct in your last ${count} ${several}`;
    return right === 0
      ? `${missed} in your last ${count} ${several}`
      : `Correct in ${right} of ${count} ${several}`;
  });
}

/** Explains a skill's standing, and how to improve it. */
export function reasonText(report: SkillReport): string {
  const record = recordOf(report).map((it) => `${it}.`);
  if (record.length === 0) return "None of your work has put this skill to the test yet.";
  return [...record, outlookText(report)].join(" ").trimEnd();
}

function outlookText({ standing, isRefresherDue, percent }: SkillReport): string {
  if (isRefresherDue) return "Much of that was a while ago, so this skill is due for a refresher.";
  if (standing === "not-enough") return "It takes more recent work to tell where you stand.";
  if (standing === "strong") return "";
  return (percent ?? 0) < LIMITS.strongPercent
    ? "As you get it right in new work, the mistakes stop counting."
    : "To make it strong, get it right in more designs, for different problems.";
}

function isFixed({ trials }: WeighedEvidence): boolean {
  return trials?.every((it) => it.score === 1 || it.isFixed) === true;
}

export function resultText(piece: WeighedEvidence): string {
  const { score, origin, trials = [], withHelp } = piece;
  if (origin.kind === "kata") return score === 1 ? "Solved" : "Gave up";
  if (score === 1) return withHelp ? "Correct, with help" : "Correct";
  if (isFixed(piece)) return "Fixed after review";
  const right = trials.filter((it) => it.score === 1).length;
  if (right > 0) return `${right} of ${trials.length} correct`;
  return score === 0 ? "Missed" : "Partly correct";
}

/** Why a piece of evidence has a reduced weight. Undefined if it counts in full. */
export function countsText({ weight, discounts }: WeighedEvidence): string | undefined {
  if (weight === 0) return "It no longer counts, because newer work of this kind has replaced it.";
  if (discounts.length === 0) return undefined;
  return ["This counts for less.", ...discounts.map((it) => DISCOUNTS[it])].join(" ");
}

export function kindText({ origin, noun, source }: WeighedEvidence): string {
  if (origin.kind === "round")
    return source === "designs"
      ? "first design in a mock interview"
      : `${noun} in a mock interview`;
  return origin.kind === "design" ? "your own design" : noun;
}
