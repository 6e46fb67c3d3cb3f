import type { BudgetResult } from "../../../model/grade-report.ts";

/** Whether a brief timing is enough: the attempt uses less than half of the limit. */
export function isClearlyWithin(result: BudgetResult): boolean {
  const { outcome, limit, interval, slope = Infinity, referenceSlope = 0 } = result;
  const used = interval === undefined ? slope - referenceSlope : interval[1];
  return outcome === "within" && used < limit / 2;
}
