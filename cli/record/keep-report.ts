import { join } from "node:path";
import { type GradeReport, replaceFile } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { STATE } from "../workspace/workspace.ts";
import { writeProblem } from "../workspace/write-problem.ts";
import { scopeOf } from "./grade.ts";

/**
 * Keeps the last full report of a kata beside the history. The last measured budgets get a file of
 * their own, so that `kata review` still has them after a grade that failed.
 */
export function keepLastReport(
  ctx: Pick<CliContext, "stderr">,
  workspace: string,
  report: GradeReport,
): void {
  const { id, kata, budgets } = report;
  const files = reportFiles(workspace, kata);
  try {
    replaceFile(files.report, `${JSON.stringify(report, null, 2)}\n`);
    if (scopeOf(report) === "whole" && budgets.length > 0) {
      replaceFile(files.budgets, `${JSON.stringify({ id, budgets }, null, 2)}\n`);
    }
  } catch (error) {
    const consequence = "The grade counts, but its full report was not saved";
    ctx.stderr.write(`Warning: ${files.report}: ${writeProblem(error)}. ${consequence}.\n`);
  }
}

export function reportFiles(workspace: string, slug: string): { report: string; budgets: string } {
  const stem = join(workspace, STATE, "reports", slug);
  return { report: `${stem}.json`, budgets: `${stem}.budgets.json` };
}
