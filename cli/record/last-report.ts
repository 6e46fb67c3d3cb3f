import { z } from "zod";
import { type BudgetResult, GradeReport } from "../../graders/index.ts";
import { readCache } from "../workspace/state-file.ts";
import type { Grade } from "./grade.ts";
import { reportFiles } from "./keep-report.ts";

/** The last full report of a kata; undefined when there is none, or it is damaged. */
export function readLastReport(workspace: string, slug: string): GradeReport | undefined {
  return readCache(reportFiles(workspace, slug).report, GradeReport);
}

/** Every figure that a grade measured; none when they are no longer kept. */
export function readBudgets(workspace: string, grade: Grade): readonly BudgetResult[] {
  if (grade.measured !== undefined) return grade.measured;
  const schema = z.object({ id: z.literal(grade.id), budgets: GradeReport.shape.budgets });
  return readCache(reportFiles(workspace, grade.kata).budgets, schema)?.budgets ?? [];
}
