export interface Range {
  readonly low: number;
  readonly high: number;
}

/**
 * Each range's class, from 0 for the lowest. Ranges that overlap are in one class, even by way of a
 * third, since rounding or fixed bounds would separate two values that are close.
 */
export function overlapClasses(ranges: readonly Range[]): number[] {
  const starts: number[] = [];
  let reach = -1;
  for (const { low, high } of ranges.toSorted((a, b) => (a.low < b.low ? -1 : 1))) {
    if (low > reach) starts.push(low);
    reach = Math.max(reach, high);
  }
  return ranges.map(({ low }) => starts.findLastIndex((start) => start <= low));
}
