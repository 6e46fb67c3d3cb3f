import type { Worksheet } from "../document/parse-worksheet.ts";
import { meaningfulWords } from "../prose/words.ts";
import { type Score, score, sum } from "../scoring/score.ts";

export const SCORED_PARTS = ["estimates", "dataModel", "api", "diagram"] as const;
export type ScoredPart = (typeof SCORED_PARTS)[number];
const PROSE_PARTS = ["requirements", "decisions", "bottlenecks"] as const;
export type Part = ScoredPart | (typeof PROSE_PARTS)[number];

export interface Mark extends Score {
  /** Parts with nothing in them: no points, or for prose no words. */
  readonly emptyParts: readonly Part[];
  readonly reached: boolean;
}

const PLACEHOLDER = /^(?:todo|tbd|tba|wip|none|nothing|later|skip\w*|n|na|x+|see|above|below)$/;

/**
 * A pass needs enough points and something in every part. Points are compared as printed, to a
 * tenth, so that "51 of 85" never misses a pass mark of 51.
 */
export function judgeMark(
  worksheet: Worksheet,
  scores: Readonly<Record<ScoredPart, Score>>,
  threshold: number,
): Mark {
  const all = SCORED_PARTS.map((part) => scores[part]);
  const total = score(sum(all.map(({ points }) => points)), sum(all.map(({ of }) => of)));
  const emptyParts = [
    ...SCORED_PARTS.filter((part) => scores[part].points <= 0),
    ...PROSE_PARTS.filter((part) => !hasContent(worksheet.slots.get(part)?.body ?? "")),
  ];
  const hasPoints = toTenth(total.points) >= pointsNeeded(threshold, total.of);
  return {
    ...total,
    emptyParts,
    reached: threshold === 0 || (hasPoints && emptyParts.length === 0),
  };
}

export function pointsNeeded(threshold: number, of: number): number {
  return toTenth((threshold / 100) * of);
}

/** These points are not meaningful beyond a tenth. */
export function toTenth(points: number): number {
  return Math.round(points * 10) / 10;
}

function hasContent(text: string): boolean {
  return meaningfulWords(text.slice(0, 5000)).some(
    (word) => /\p{L}{2}/u.test(word) && !PLACEHOLDER.test(word),
  );
}
