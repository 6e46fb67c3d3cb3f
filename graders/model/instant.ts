/** Parses a date string; undefined if it is not a valid one. */
export function instantOf(text: unknown): Date | undefined {
  if (typeof text !== "string") return undefined;
  const instant = new Date(text); // oxlint-disable-line no-restricted-globals -- parses a given time, no clock is read
  return Number.isNaN(instant.getTime()) ? undefined : instant;
}
