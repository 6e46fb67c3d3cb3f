import { PASS_MARK_PERCENT } from "../../designs/judge/points/pass-mark.ts";
import { pointsOf, type RoundScore } from "../../rounds/design/report/score-round.ts";
import { type Level, LEVELS } from "../../rounds/design/session-event.ts";
import type { Results } from "./challenge-results.ts";
import { levelVerdict } from "./level-verdict.ts";

/** The levels that a candidate can reach, the lowest first. */
export const REACHED_LEVELS = ["below mid", ...LEVELS] as const;
export type ReachedLevel = (typeof REACHED_LEVELS)[number];

/** What kata's tests say about the drawing alone. */
export interface DrawingLevel {
  /** The highest level whose rule it meets. Undefined if the tests decide none. */
  readonly level?: ReachedLevel | undefined;
  /** One sentence. It never claims a level above the one that the interview was held at. */
  readonly headline: string;
  readonly reason?: string;
}

/** @param isCutShort whether the design lacks a pass only because of questions that were never asked */
export function drawingLevel(
  held: Level,
  { points, first, final, best }: RoundScore,
  results: Results,
  isCutShort: boolean,
): DrawingLevel & { readonly reason: string } {
  const firstPoints = first && pointsOf(first);
  const verdicts = LEVELS.map((it) => levelVerdict(it, points, firstPoints, results));
  const level = verdicts.findLast(({ isMet }) => isMet)?.level ?? "below mid";
  const missed = verdicts.slice(0, LEVELS.indexOf(held) + 1).find(({ isMet }) => !isMet);
  const last = best === final ? "final design" : "design before the twist";
  const scores =
    firstPoints === undefined || firstPoints === points
      ? `Your ${best === final ? "design" : last} ${outcomeOf(points)}.`
      : `Your first design ${outcomeOf(firstPoints)}, and your ${last} ${outcomeOf(points)}.`;
  if (missed === undefined) {
    const drawing = points < PASS_MARK_PERCENT ? "first drawing" : "drawing";
    return { level, headline: `Your ${drawing} meets the ${held} bar.`, reason: scores };
  }
  const reason = `${scores} ${missed.rule}`;
  if (isCutShort)
    return {
      headline: `The interview ended before your drawing could meet the ${held} bar.`,
      reason,
    };
  const headline =
    level === "below mid"
      ? "Your drawing does not meet the mid bar yet."
      : `Your drawing meets the ${level} bar, not yet ${held}.`;
  return { level, headline, reason };
}

function outcomeOf(points: number): string {
  return `${points < PASS_MARK_PERCENT ? "did not pass" : "passed"} (${points} points)`;
}
