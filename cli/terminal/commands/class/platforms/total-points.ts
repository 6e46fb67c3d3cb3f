import type { Mark } from "../../../../../graders/class/index.ts";

/** The sum over all katas, after the late rules. */
export function totalPoints(marks: readonly Mark[]): { points: number; maximum: number } {
  const sum = marks.reduce((total, mark) => total + mark.pointsSoFar, 0);
  const maximum = marks.reduce((total, mark) => total + mark.maximum, 0);
  return { points: Math.round(10 * sum) / 10, maximum };
}
