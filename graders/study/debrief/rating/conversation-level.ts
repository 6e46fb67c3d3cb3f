import { sum } from "../../../designs/quantity/score.ts";
import { plural } from "../../../model/plural.ts";
import { type Level, LEVELS } from "../../../rounds/design/session-event.ts";
import type { ReachedLevel } from "../drawing-level.ts";
import type { RatedSkill, Rating } from "./read-rating.ts";

export interface ConversationLevel {
  /** Undefined if too few skills were rated. */
  readonly level: ReachedLevel | undefined;
  readonly reason: string;
}

/**
 * The highest level whose expected ratings sum to no more than the given ones, with no skill more than one point
 * short. Each unretracted false claim costs a point. More than half of the skills must be rated. If all are, the
 * result can be one level above the interview's.
 * @param rowCount the number of skills in the rubric
 */
export function conversationLevel(
  { rater, skills, falseClaims }: Rating,
  held: Level,
  rowCount: number,
): ConversationLevel {
  if (2 * skills.length <= rowCount)
    return {
      level: undefined,
      reason: `Your ${rater} rated ${skills.length} of ${rowCount} skills, and a verdict needs more than half.`,
    };
  const total = sum(skills.map(({ score }) => score));
  // Count distinct quotes, since an assistant may send one statement twice with differently worded corrections.
  const unretracted = falseClaims.filter(({ wasRetracted }) => wasRetracted !== true);
  const standing = new Set(unretracted.map(({ quote }) => quote)).size;
  const expected = (level: Level): number => sum(skills.map(({ expect }) => expect[level]));
  const farShort = (level: Level): RatedSkill | undefined =>
    skills.find(({ score, expect }) => score < expect[level] - 1);
  const tested = LEVELS.slice(0, LEVELS.indexOf(held) + (skills.length === rowCount ? 2 : 1));
  const missed = tested.find((it) => total - standing < expected(it) || farShort(it) !== undefined);
  const level = (missed === undefined ? tested : tested.slice(0, tested.indexOf(missed))).at(-1);

  const penalty =
    standing === 0
      ? ""
      : `, less ${standing} for ${standing === 1 ? "a " : ""}false ${plural(standing, "statement")} that you did not take back`;
  const needs = tested.map((it) => `${expected(it)} for ${it}`).join(", ");
  const sentences = [
    `Your ${rater}'s ${skills.length} ratings add up to ${total}${penalty}. You need ${needs}.`,
  ];
  if (missed !== undefined && total - standing >= expected(missed))
    sentences.push(
      `“${farShort(missed)?.label}” is more than one point short of the ${missed} bar.`,
    );
  return { level: level ?? "below mid", reason: sentences.join(" ") };
}
