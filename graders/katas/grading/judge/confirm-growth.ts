import type { BudgetResult } from "../../../model/grade-report.ts";
import { shareOfGrowthLimit } from "./judge-growth.ts";
import { confirmBudget } from "./judge-ratio.ts";

/** Growth of this many times the limit is over it by more than two processes usually differ. */
export const CLEAR_MARGIN = 1.5;

function isClearlyOver(result: BudgetResult): boolean {
  return result.outcome === "over" && shareOfGrowthLimit(result) >= CLEAR_MARGIN;
}

/**
 * Whether the first look confirms a full measurement of growth, so that two processes agree. A look
 * is brief, so it confirms a failure only if it is clearly over the limit.
 */
export function confirmsGrowth(look: BudgetResult, full: BudgetResult): boolean {
  return full.outcome === "within" ? look.outcome === "within" : isClearlyOver(look);
}

/**
 * Settles growth with a second full measurement. A pass needs two of the three processes. A failure
 * needs both full measurements, so that one burst of load cannot fail a right answer.
 */
export function settleGrowth(
  look: BudgetResult,
  first: BudgetResult,
  second: BudgetResult,
): BudgetResult {
  const [, secondPass] = [look, first, second].filter(({ outcome }) => outcome === "within");
  return secondPass ?? confirmBudget(first, second);
}
