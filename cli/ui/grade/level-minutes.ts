/** "level 1 in 8 min, level 2 in 14 min". */
export function levelMinutesText(minutes: readonly (number | null)[]): string[] {
  return minutes.map((it, at) => `level ${at + 1} ${it === null ? "passed" : `in ${it} min`}`);
}
