const FINDING_POINTS = 50;
const BREVITY_POINTS = 50;

/**
 * Scores a successful hunt out of 100: half for finding the bug, and half for how close its number
 * of calls is to the fewest known.
 */
export function scoreHunt(calls: number, fewest: number): number {
  const fraction = calls <= fewest ? 1 : fewest / calls;
  return FINDING_POINTS + Math.round(BREVITY_POINTS * fraction);
}
