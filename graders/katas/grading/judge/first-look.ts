import type { GrowthPoint } from "../../../model/bench.ts";
import type { BudgetResult } from "../../../model/grade-report.ts";

/** A first look at growth makes no further call of a side and size once they have taken this long. */
export const LOOK_CAP_MS = 40;

/** Whether a brief timing is enough: the attempt uses less than half of the limit. */
export function isClearlyWithin(result: BudgetResult): boolean {
  const { outcome, limit, interval, slope = Infinity, referenceSlope = 0, points = [] } = result;
  const used = interval === undefined ? slope - referenceSlope : interval[1];
  return outcome === "within" && used < limit / 2 && !points.some(isLongAndSlow);
}

/** A look times long calls only once or twice, which is too few to clear an attempt that lags behind. */
function isLongAndSlow({ attemptMs, referenceMs = 0 }: GrowthPoint): boolean {
  return attemptMs > LOOK_CAP_MS && attemptMs > 2 * referenceMs;
}
