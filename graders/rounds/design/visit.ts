/** The time given on returning to a section that has used up its time. */
const MIN_VISIT_MS = 120_000;

/** The visit to the current section. Times are session times in milliseconds. */
export interface Visit {
  readonly from: number;
  /** Whether the clock started it, rather than a command. */
  readonly isAutomatic: boolean;
  until: number;
  isWarned: boolean;
  isOver: boolean;
}

/** @param leftMs the section's time that is not used yet */
export function newVisit(from: number, leftMs: number, isAutomatic: boolean): Visit {
  const until = from + Math.max(MIN_VISIT_MS, leftMs);
  return { from, until, isAutomatic, isWarned: false, isOver: false };
}
