import { WEEK_DAYS } from "../../calendar-date.ts";
import { STEP_MINUTES } from "../plan-item.ts";
import { MIN_DRILL_MINUTES } from "./daily-drills.ts";

/** The day of each week that a user with a coding round gives to katas, besides the seventh. */
const CODING_DAY = 4;
const TYPICAL_LESSON_MINUTES = 12;
const TYPICAL_KATA_MINUTES = 40;
const DESIGN_MINUTES = STEP_MINUTES.round + STEP_MINUTES["walk-through"];

/** A design, its walk-through and a lesson. */
export const SYSTEM_MINUTES: number = DESIGN_MINUTES + TYPICAL_LESSON_MINUTES;

export interface Availability {
  /** Of the whole plan. */
  readonly length: number;
  /** The index of the first day that is free for a new system. */
  readonly firstDay: number;
  readonly minutes: number;
  readonly hasCodingRound: boolean;
}

/** The indexes of the days on which a system is designed, and on which its walk-through follows. */
export interface SystemDays {
  readonly design: number;
  readonly walkThrough: number;
}

/** The days of each system that the time allows. The days between them are for review and katas. */
export function systemDays({
  length,
  firstDay,
  minutes,
  hasCodingRound,
}: Availability): SystemDays[] {
  const room = Math.max(1, minutes - MIN_DRILL_MINUTES);
  const daysEach = Math.ceil(DESIGN_MINUTES / room);
  // The last day takes no kata.
  const codingDay = length === CODING_DAY ? CODING_DAY - 1 : CODING_DAY;
  const isReserved = (number: number): boolean =>
    (hasCodingRound && number % WEEK_DAYS === codingDay) ||
    // With little time, a system's second day has room for review.
    ((hasCodingRound || daysEach === 1) && isReviewDay(number, length));
  const free = Array.from({ length }, (_, day) => day).filter(
    (day) => day >= firstDay && !isReserved(day + 1),
  );

  const fitsTwo = room >= 2 * (SYSTEM_MINUTES + (hasCodingRound ? TYPICAL_KATA_MINUTES : 0));
  const count = Math.min(
    Math.floor((free.length * room) / SYSTEM_MINUTES),
    Math.floor(free.length / daysEach) * (fitsTwo ? 2 : 1),
  );
  // However little time there is, the best use of it is a design.
  const total = Math.max(count, Math.min(1, free.length));
  return Array.from({ length: total }, (_, nth) => {
    const at = Math.floor((nth * free.length) / total);
    const design = free[at] ?? firstDay;
    return { design, walkThrough: daysEach === 1 ? design : (free[at + 1] ?? design) };
  });
}

/** The last day, and the end of each week that is not right before it. */
function isReviewDay(number: number, length: number): boolean {
  if (length < WEEK_DAYS) return false;
  return number === length || (number % WEEK_DAYS === 0 && number < length - 2);
}
