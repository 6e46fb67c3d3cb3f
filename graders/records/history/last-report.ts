import { z } from "zod";
import { readCache } from "../../files/state-file.ts";
import { type BudgetResult, GradeReport } from "../../model/grade-report.ts";
import type { Grade } from "./grade.ts";
import { reportFiles } from "./save-report.ts";

/** The last full report of a kata; undefined when there is none, or it is damaged. */
export function readLastReport(workspace: string, slug: string): GradeReport | undefined {
  return readCache(reportFiles(workspace, slug).report, GradeReport);
}

/** A grade's budget measurements; empty if they are no longer stored. */
export function readBudgets(workspace: string, grade: Grade): readonly BudgetResult[] {
  if (grade.measured !== undefined) return grade.measured;
  const schema = z.object({ id: z.literal(grade.id), budgets: GradeReport.shape.budgets });
  return readCache(reportFiles(workspace, grade.kata).budgets, schema)?.budgets ?? [];
}
