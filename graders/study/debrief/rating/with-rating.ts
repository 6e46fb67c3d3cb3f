import { plural } from "../../../model/plural.ts";
import { friendPart } from "../../../rounds/design/friend/friend-part.ts";
import { type FriendResult, ratingSummary } from "../../../rounds/design/friend/friend-result.ts";
import type { Level } from "../../../rounds/design/session-event.ts";
import type { Session } from "../../../rounds/design/session.ts";
import type { Practice } from "../choose-practice.ts";
import type { Debrief } from "../debrief.ts";
import { REACHED_LEVELS, type ReachedLevel } from "../drawing-level.ts";
import type { WorkItem } from "../work-items.ts";
import { conversationLevel } from "./conversation-level.ts";
import { concernItems, falseClaimItems, oneLine, skillItems } from "./rating-items.ts";
import { type Rating, readRating } from "./read-rating.ts";

const MISSED_FLAW = "sees a flaw that kata's tests did not find, and that costs no points.";
const RULE = "The lower of the two counts.";

/**
 * Adds an assistant's or a friend's rating of the conversation, if there is one. Separate from `debriefOf` to keep
 * it out of the single-file build, which has no raters and must stay small.
 */
export function withRating(debrief: Debrief, session: Session, friend?: FriendResult): Debrief {
  const rating = readRating(session, friend);
  if (rating === undefined) return debrief;
  const { system, setup } = session;
  const { drawing } = debrief;
  const { rater } = rating;
  const conversation = conversationLevel(rating, setup.level, system.rubric.length);
  const level = lowerOf(drawing.level, conversation.level);
  // Cap the drawing's level: a passing first design meets every level's rule, which alone does not show a higher
  // level.
  const highestShown = REACHED_LEVELS.findLast((it) => it === level || it === setup.level);
  const skills = skillItems(rating, setup.level, system.slug);
  const flaws = concernItems(rating, "design flaw");
  const missed = flaws.length === 0 ? "" : ` Your ${rater} ${MISSED_FLAW}`;
  const opinion = {
    title: `Your ${rater}'s opinion`,
    text: friend ? ratingSummary(system.rubric, friend) : tallyOf(rating, setup.level),
  };
  const ofTalk =
    conversation.level === undefined
      ? `Your ${rater} rated too few skills to give you a verdict.`
      : `In your ${rater}'s opinion, what you said ${atLevel(conversation.level)}.`;
  return {
    ...debrief,
    headline:
      level === undefined
        ? `${drawing.headline} ${ofTalk}`
        : `${levelText(level, setup.level)}, by kata's tests and your ${rater}'s opinion.`,
    reached: { level, conversation: conversation.level, rater },
    reasons: [
      ...(drawing.reason === undefined
        ? []
        : [reasonText("drawing", lowerOf(drawing.level, highestShown), drawing.reason + missed)]),
      reasonText("conversation", conversation.level, conversation.reason) +
        (level === undefined ? "" : ` ${RULE}`),
    ],
    workOn: [
      ...falseClaimItems(rating),
      ...flaws,
      ...debrief.workOn,
      ...concernItems(rating, "weak answer"),
      ...skills,
      ...adviceItems(friend),
    ],
    opinions: [opinion],
    practice: [...skills.flatMap(asPractice), ...debrief.practice],
    details: [...(friend ? [friendPart(system, friend)] : []), ...debrief.details],
  };
}

function lowerOf(one?: ReachedLevel, other?: ReachedLevel): ReachedLevel | undefined {
  if (one === undefined || other === undefined) return undefined;
  return REACHED_LEVELS.find((it) => it === one || it === other);
}

function levelText(level: ReachedLevel, held: Level): string {
  if (level === "below mid") return `This ${held} interview was below the mid bar`;
  if (level === held) return `You met the ${level} bar`;
  return REACHED_LEVELS.indexOf(level) < REACHED_LEVELS.indexOf(held)
    ? `You met the ${level} bar, not yet ${held}`
    : `You met the ${level} bar in a ${held} interview`;
}

function atLevel(level: ReachedLevel): string {
  return level === "below mid" ? "is below the mid bar" : `meets the ${level} bar`;
}

function reasonText(side: string, level: ReachedLevel | undefined, reason: string): string {
  return `The ${side} ${level === undefined ? "has no verdict" : atLevel(level)}. ${reason}`;
}

function tallyOf({ skills }: Rating, held: Level): string {
  const met = skills.filter(({ score, expect }) => score >= expect[held]);
  return skills.length === 0
    ? "No skill was rated."
    : `You met the ${held} bar in ${met.length} of ${skills.length} ${plural(skills.length, "skill")}.`;
}

function adviceItems(friend: FriendResult | undefined): WorkItem[] {
  const text = oneLine(friend?.toPractice ?? "");
  if (text === "") return [];
  return [
    { kind: "practice", tone: "warn", label: "Your friend's advice", title: "To practice", text },
  ];
}

function asPractice({ title, text, way }: WorkItem): Practice[] {
  return way === undefined ? [] : [{ title, why: text, ...way }];
}
