/** Formats an instant as `2026-11-21 19:04` in local time. Invalid input is returned unchanged. */
export function localTime(instant: string): string {
  // oxlint-disable-next-line no-restricted-globals -- parses a stored instant, not the clock
  const date = new Date(instant);
  if (Number.isNaN(date.getTime())) return instant;
  const { year, monthDay, time } = localParts(date);
  return `${year}-${monthDay} ${time}`;
}

/** `2026`, `11-21` and `19:04`, in local time. */
export function localParts(date: Date): { year: number; monthDay: string; time: string } {
  const pad = (value: number): string => String(value).padStart(2, "0");
  return {
    year: date.getFullYear(),
    monthDay: `${pad(date.getMonth() + 1)}-${pad(date.getDate())}`,
    time: `${pad(date.getHours())}:${pad(date.getMinutes())}`,
  };
}
