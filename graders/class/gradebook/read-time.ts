import { instantOf } from "../../content/model/instant.ts";

/** ISO 8601, and its variants with spaces that Gradescope and GitHub Classroom write. */
const NUMERIC = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|UTC|[+-]\d\d:?\d\d)?$/;
/** Moodle in English: "Friday, 18 December 2026, 11:59 PM". */
const IN_WORDS =
  /^[A-Z][a-z]+day, (\d\d? [A-Z][a-z]+ \d{4}|[A-Z][a-z]+ \d\d?, \d{4}), (\d\d?:\d\d(?:\s[AP]M)?)$/;

/**
 * Converts a time to ISO 8601 in UTC; undefined if it is ambiguous, like 12/11/2026. A time without
 * a zone is local time.
 */
export function readTime(text: string): string | undefined {
  const [, day, time, zone = ""] = NUMERIC.exec(text) ?? [];
  if (day === undefined) {
    const [, date, clock] = IN_WORDS.exec(text) ?? [];
    return clock && instantOf(`${date} ${clock.replace(/\s/, " ")}`)?.toISOString();
  }
  // February 30 would become a day in March.
  if (instantOf(day)?.toISOString().startsWith(day) !== true) return undefined;
  return instantOf(`${day}T${time}${zone.replace("UTC", "Z")}`)?.toISOString();
}

export function hasZone(text: string): boolean {
  return NUMERIC.exec(text)?.[3] !== undefined;
}
