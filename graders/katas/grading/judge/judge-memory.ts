import type { BudgetResult } from "../../../model/grade-report.ts";
import type { MemoryBudget } from "../../../model/bench.ts";

/** Judges the bytes retained per element. */
export function judgeMemory(
  budget: MemoryBudget,
  { attemptBytes, referenceBytes }: { attemptBytes: number; referenceBytes?: number | undefined },
): BudgetResult {
  const { id, rule, what, maxBytes: limit } = budget;
  const outcome = attemptBytes <= limit ? "within" : "over";
  return { id, kind: "memory", rule, what, limit, outcome, bytes: attemptBytes, referenceBytes };
}
