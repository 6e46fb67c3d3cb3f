/**
 * Two speeds count as different only beyond this factor. On a busy machine, the same code has
 * measured from 0.81 to 1.16 times the reference, which is a factor of 1.43.
 */
export const SPEED_NOISE = 1.5;

/**
 * Sorts time ratios into classes, from 0 for the fastest. A class ends only at a gap that is wider
 * than the noise, since rounding or fixed bounds would separate two ratios that are close.
 */
export function speedClasses(ratios: readonly number[]): Map<number, number> {
  const classes = new Map<number, number>();
  let [speedClass, previous] = [-1, 0];
  for (const ratio of ratios.toSorted((a, b) => (a < b ? -1 : 1))) {
    if (ratio > previous * SPEED_NOISE) speedClass += 1;
    classes.set(ratio, speedClass);
    previous = ratio;
  }
  return classes;
}
