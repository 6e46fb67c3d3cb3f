import type { LibraryEntry } from "../../graders/index.ts";
import { dateOf, daysBetween, type CalendarDate } from "../plan/calendar-date.ts";
import type { Records } from "../record/records.ts";
import { instantOf } from "../workspace/instant.ts";
import { rateAttempt, type Rating } from "./rate-attempt.ts";

/** A kata that was passed or given up, and when to do it again from a blank stub. */
export interface Drill {
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
  readonly due: CalendarDate;
  /** Days until it is due: 0 today, negative when it is overdue. */
  readonly inDays: number;
  /** How the last attempt went. */
  readonly last: Rating;
  readonly rounds: number;
  /** Whether it was begun again already. */
  readonly isOpen: boolean;
}

/** Every kata that was passed or given up, the one that is due first at the beginning. */
export async function planDrills(
  records: Records,
  index: readonly LibraryEntry[],
  now: Date,
): Promise<Drill[]> {
  const seen = index.flatMap((entry) => {
    const { attempts, isBegun } = records.of(entry.slug);
    const reviews = attempts.flatMap(({ end }) => {
      const at = instantOf(end?.at);
      return end && at ? { at, rating: rateAttempt(end, entry.minutes) } : [];
    });
    return reviews.length === 0 ? [] : [{ entry, reviews, isOpen: isBegun }];
  });
  if (seen.length === 0) return [];
  const dueAfter = await openScheduler();
  const today = dateOf(now);
  return seen
    .map(({ entry: { slug, title, minutes }, reviews, isOpen }): Drill => {
      const due = dateOf(dueAfter(reviews));
      const last = reviews.at(-1)?.rating ?? "again";
      const inDays = daysBetween(today, due);
      return { slug, title, minutes, due, inDays, last, rounds: reviews.length, isOpen };
    })
    .toSorted((a, b) => a.inDays - b.inDays || (a.slug < b.slug ? -1 : 1));
}

/** FSRS with its published weights, in whole days and without chance. Loaded late: most have no use for it. */
async function openScheduler(): Promise<
  (reviews: readonly { at: Date; rating: Rating }[]) => Date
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
      // A clock that was set back must not put a review before the last.
      const last = card.last_review ?? at;
      card = scheduler.next(card, at < last ? last : at, grades[rating]).card;
    }
    return card.due;
  };
}
