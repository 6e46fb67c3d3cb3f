/** `2027-01-31` as "Sunday, January 31". */
export function dateText(date: string): string {
  // oxlint-disable-next-line no-restricted-globals -- parses a given date, not the clock
  return new Date(`${date}T12:00`).toLocaleDateString("en-US", {
    weekday: "long",
    month: "long",
    day: "numeric",
  });
}
