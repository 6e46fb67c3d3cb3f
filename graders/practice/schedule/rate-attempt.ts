import type { AttemptEnd } from "../record/attempts.ts";

export const RATINGS = ["again", "hard", "good", "easy"] as const;
export type Rating = (typeof RATINGS)[number];

/** Multiples of the kata's expected minutes. */
const HARD_OVER = 2;
const EASY_WITHIN = 0.5;

/**
 * Rates how well the kata was remembered. Again: the solution was viewed before a pass. Hard:
 * passed with a hint, or in more than twice the expected time. Easy: passed without a hint in at
 * most half the time. Good: any other pass.
 */
export function rateAttempt({ outcome, minutes, hints }: AttemptEnd, kataMinutes: number): Rating {
  if (outcome === "gave-up") return "again";
  if (hints > 0) return "hard";
  if (minutes === undefined) return "good";
  if (minutes > HARD_OVER * kataMinutes) return "hard";
  return minutes <= EASY_WITHIN * kataMinutes ? "easy" : "good";
}
