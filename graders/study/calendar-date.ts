const DAY_MS = 86_400_000;
const DATE_PATTERN = /^(\d{4})-(\d{2})-(\d{2})$/;
export const WEEK_DAYS = 7;
export const WEEKDAYS = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"] as const;

/** A date without a time zone: `2026-11-21`. These strings sort chronologically. */
export type CalendarDate = string;

/** The date of an instant in the user's time zone. */
export function dateOf(instant: Date): CalendarDate {
  const [year, month, day] = [instant.getFullYear(), instant.getMonth() + 1, instant.getDate()];
  return formatDate(year, month, day);
}

/** Whether a string is a valid date. */
export function isCalendarDate(value: string): boolean {
  return DATE_PATTERN.test(value) && addDays(value, 0) === value;
}

/** `days` may be negative. */
export function addDays(date: CalendarDate, days: number): CalendarDate {
  return utcDateOf(midnight(date, days));
}

/** Negative if `to` is before `from`. */
export function daysBetween(from: CalendarDate, to: CalendarDate): number {
  // oxlint-disable-next-line no-restricted-globals -- parses given dates as UTC, no clock is read
  return (Date.parse(to) - Date.parse(from)) / DAY_MS;
}

export function weekdayOf(date: CalendarDate): (typeof WEEKDAYS)[number] {
  return WEEKDAYS[midnight(date).getUTCDay()] ?? "Sun";
}

/** Midnight of a date in UTC, where every day has 24 hours. */
export function midnight(date: CalendarDate, offsetDays = 0): Date {
  const [year = 0, month = 1, day = 1] = (DATE_PATTERN.exec(date)?.slice(1) ?? []).map(Number);
  // oxlint-disable-next-line no-restricted-globals -- arithmetic on a given date, no clock is read
  return new Date(Date.UTC(year, month - 1, day + offsetDays));
}

/** The reverse of `midnight`. */
export function utcDateOf(instant: Date): CalendarDate {
  return formatDate(instant.getUTCFullYear(), instant.getUTCMonth() + 1, instant.getUTCDate());
}

function formatDate(year: number, month: number, day: number): CalendarDate {
  return `${String(year).padStart(4, "0")}-${pad(month)}-${pad(day)}`;
}

function pad(number: number): string {
  return number < 10 ? `0${number}` : String(number);
}
