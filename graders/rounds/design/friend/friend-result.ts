import { z } from "zod";
import type { System } from "../../../designs/problem/system.ts";
import { RoundTerms } from "./round-terms.ts";

/** Maximum characters per field, and maximum number of answers. */
export const RESULT_LIMITS = { name: 60, note: 1000, quote: 2000, answers: 100 } as const;

const Note = z.string().max(RESULT_LIMITS.note);
const Quoted = z.string().max(RESULT_LIMITS.quote);

/** A friend's feedback on an interview. This is input from another person. */
export const FriendResult = z.object({
  version: z.literal(1),
  round: RoundTerms,
  name: z.string().max(RESULT_LIMITS.name),
  /** Ratings by rubric row ID. A row without a score did not come up. */
  ratings: z
    .array(
      z.object({ row: z.string().max(100), score: z.int().min(1).max(4).optional(), note: Note }),
    )
    .max(50),
  /** The questions for which the friend checked the answer against the expected points. */
  answers: z
    .array(
      z
        .object({
          ask: Quoted,
          skill: z.string().max(100).optional(),
          /** How many of the points the candidate made. */
          heard: z.int().min(0).max(50),
          missed: z.array(Quoted).max(50),
          hadHint: z.boolean(),
        })
        .refine(({ heard, missed }) => heard + missed.length > 0),
    )
    .max(RESULT_LIMITS.answers),
  /** The titles of the challenges that the candidate named as the hardest, in their order. */
  hardParts: z.array(Quoted).max(50).optional(),
  wentWell: Note,
  toPractice: Note,
});
export type FriendResult = z.infer<typeof FriendResult>;

export const OPINION_CAUTION = "This is one person's opinion, and does not change your points.";

export interface RatedRow {
  readonly label: string;
  readonly score: number | undefined;
  /** The rubric's words for that score. */
  readonly anchor: string | undefined;
  /** The score expected at the interview's level. */
  readonly expected: number;
  readonly note: string;
}

/** The problem's rubric with the friend's ratings. Ratings of unknown rows are left out. */
export function ratedRows(rubric: System["rubric"], { ratings, round }: FriendResult): RatedRow[] {
  return rubric.map(({ id, label, anchors, expect }) => {
    const { score, note = "" } = ratings.find(({ row }) => row === id) ?? {};
    const anchor = score === undefined ? undefined : anchors[score - 1];
    return { label, score, anchor, expected: expect[round.level], note };
  });
}

/** The ratings in one sentence. */
export function ratingSummary(rubric: System["rubric"], result: FriendResult): string {
  const rated = ratedRows(rubric, result).filter(({ score }) => score !== undefined);
  const met = rated.filter(({ score = 0, expected }) => score >= expected);
  return rated.length === 0
    ? "No skill was rated."
    : `Rated at or above the ${result.round.level} bar in ${met.length} of ${rated.length} ${rated.length === 1 ? "skill" : "skills"}.`;
}
