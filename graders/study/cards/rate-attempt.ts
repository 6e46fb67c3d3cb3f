import type { AttemptEnd } from "../../records/history/attempts.ts";

export const RATINGS = ["again", "hard", "good", "easy"] as const;
export type Rating = (typeof RATINGS)[number];

/** Multiples of the kata's expected minutes. */
const HARD_OVER = 2;
const EASY_WITHIN = 0.5;
const MAX_EASY_MISSES = 1;

/**
 * Rates how well the kata was remembered. Again: the solution was viewed first. Hard: solved with a
 * hint, or in more than twice the expected time. Easy: solved without a hint, in at most half the
 * time and with at most one miss. Good: solved in any other way.
 */
export function rateAttempt(
  { outcome, minutes, hints, misses }: AttemptEnd,
  kataMinutes: number,
): Rating {
  if (outcome === "gave-up") return "again";
  if (hints > 0) return "hard";
  if (minutes === undefined) return "good";
  if (minutes > HARD_OVER * kataMinutes) return "hard";
  return minutes <= EASY_WITHIN * kataMinutes && misses <= MAX_EASY_MISSES ? "easy" : "good";
}
