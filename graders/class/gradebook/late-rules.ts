import { instantOf } from "../../content/model/instant.ts";

const DAY_MS = 24 * 60 * 60 * 1_000;
const MINUTE_MS = 60_000;

/**
 * Days past the deadline, rounded up. The deadline's minute is on time. Undefined without both
 * times.
 */
export function daysLate(submitted?: string, due?: string): number | undefined {
  if (submitted === undefined || due === undefined) return undefined;
  return Math.max(0, Math.ceil((minuteOf(submitted) - minuteOf(due)) / DAY_MS));
}

/** Each day costs a percentage of the points earned. */
export function afterLateRules(points: number, days = 0, penaltyPercent = 0): number {
  return Math.round((points * Math.max(0, 100 - days * penaltyPercent)) / 10) / 10;
}

function minuteOf(time: string): number {
  return Math.floor((instantOf(time)?.getTime() ?? 0) / MINUTE_MS) * MINUTE_MS;
}
