import { type CalendarDate, dateOf, midnight, utcDateOf } from "../calendar-date.ts";
import type { Rating } from "./rate-attempt.ts";

/**
 * FSRS with its published weights, in whole days and without fuzzing. Loaded on demand, because
 * most commands do not need it.
 */
export async function openScheduler(): Promise<
  (reviews: readonly { at: Date; rating: Rating }[]) => CalendarDate
> {
  const { Rating: Grade, createEmptyCard, fsrs } = await import("ts-fsrs");
  const scheduler = fsrs({ enable_fuzz: false, enable_short_term: false });
  const grades = {
    again: Grade.Again,
    hard: Grade.Hard,
    good: Grade.Good,
    easy: Grade.Easy,
  } as const;
  return (reviews) => {
    let card = createEmptyCard(reviews[0]?.at);
    for (const { at, rating } of reviews) {
      // FSRS counts days in UTC, so it is given the user's own dates.
      const day = midnight(dateOf(at));
      // If the clock was set back, a review must still not come before the previous one.
      const last = card.last_review ?? day;
      card = scheduler.next(card, day < last ? last : day, grades[rating]).card;
    }
    return utcDateOf(card.due);
  };
}
