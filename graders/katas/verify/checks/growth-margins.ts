import type { Finding } from "../../../model/finding.ts";
import type { BudgetResult } from "../../../model/grade-report.ts";
import { CLEAR_MARGIN, isClearlyOver } from "../../grading/judge/confirm-growth.ts";
import { shareOfGrowthLimit } from "../../grading/judge/judge-growth.ts";
import type { EvidenceCheck } from "../evidence.ts";

/** A wrong answer is clearly over each growth budget that it names, so that every grade fails it. */
export const growthMargins: EvidenceCheck = {
  id: "growth-margins",
  find({ kata, budgets, budgetTries }) {
    return kata.wrongs.flatMap(({ name, place }) =>
      (budgets[name] ?? [])
        // `wrongs-killed` reports a budget that is never over.
        .filter(({ kind, outcome }) => kind === "growth" && outcome === "over")
        .flatMap((last): Finding[] => {
          const tries = (budgetTries[name] ?? []).filter(({ id }) => id === last.id);
          const problem = problemOf(last, tries);
          if (problem === undefined) return [];
          const fix = `Use larger sizes, or time less of the other work, until it grows ${CLEAR_MARGIN} times as much as the limit allows.`;
          const message = `${name} ${problem}`;
          return [
            { check: "growth-margins", ...place, message, fix, about: name, timing: "clear" },
          ];
        }),
    );
  },
};

function problemOf(last: BudgetResult, tries: readonly BudgetResult[]): string | undefined {
  const passes = tries.filter(({ outcome }) => outcome === "within").length;
  if (passes > 0) return `passes ${last.id} in ${passes} of ${tries.length} measurements`;
  if (isClearlyOver(last)) return undefined;
  return `only just fails ${last.id}: ${shareOfGrowthLimit(last).toFixed(2)} times the limit`;
}
