import { instantOf } from "../../model/instant.ts";
import type { LibraryEntry } from "../../model/kata.ts";
import type { KataStanding } from "../../records/history/kata-record.ts";
import type { Records } from "../../records/history/records.ts";
import { dateOf, daysBetween, type CalendarDate } from "../calendar-date.ts";
import { rateAttempt, type Rating } from "./rate-attempt.ts";
import { openScheduler } from "./scheduler.ts";

/** A kata that was solved or given up, and when to do it again from a blank stub. */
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
  /** Whether it has already been restarted. */
  readonly isOpen: boolean;
}

/** Every kata that was solved or given up, sorted by due date. */
export async function planDrills(
  records: Records<KataStanding>,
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
      const due = dueAfter(reviews);
      const last = reviews.at(-1)?.rating ?? "again";
      const inDays = daysBetween(today, due);
      return { slug, title, minutes, due, inDays, last, rounds: reviews.length, isOpen };
    })
    .toSorted((a, b) => a.inDays - b.inDays || (a.slug < b.slug ? -1 : 1));
}
