import { decimals } from "../../../model/decimals.ts";
import { existsSync, readFileSync } from "node:fs";
import { lineOf } from "../../../model/finding.ts";
import type { BudgetResult } from "../../../model/grade-report.ts";
import { correctSubjects, type EvidenceCheck } from "../evidence.ts";
import { timingOf } from "../noise.ts";

/** Every correct design is within every budget. */
export const budgetFits: EvidenceCheck = {
  id: "budget-fits",
  find({ kata, budgets }) {
    const { bench: file } = kata.paths;
    if (!existsSync(file)) return [];
    const source = readFileSync(file, "utf8");
    return correctSubjects(kata).flatMap(({ name, kind }) =>
      (budgets[name] ?? [])
        .filter(({ outcome }) => outcome !== "within")
        .map((budget) => ({
          check: "budget-fits",
          file,
          line: lineOf(source, `"${budget.id}"`),
          message: `${name} is ${budget.outcome} in ${budget.id}: ${describe(budget)}`,
          fix: "Make it cheaper, or set the limit to what a good design needs.",
          about: budget.id,
          ...(kind === "reference" && { isHarmful: true }),
          ...timingOf(budget, budgets[name] ?? []),
        })),
    );
  },
};

function describe(budget: BudgetResult): string {
  const { ratio, slope, referenceSlope, bytes, count, limit, why } = budget;
  if (count !== undefined) return `${count} against ${budget.referenceCount}, limit ${limit}x`;
  if (ratio !== undefined) return `ratio ${ratio.toFixed(2)}, limit ${limit}`;
  if (bytes !== undefined) return `${decimals(bytes, 1)} bytes per element, limit ${limit}`;
  if (slope === undefined || referenceSlope === undefined) return why ?? "not measured";
  return `time grows as size^${decimals(slope, 2)}, the reference's as size^${decimals(referenceSlope, 2)}, limit +${limit}`;
}
