/** Four significant digits, so that the last bits of `Math.log` cannot show. Null for Infinity. */
export function rounded(value: number): number | null {
  return Number.isFinite(value) ? Number(value.toPrecision(4)) : null;
}
