import { join } from "node:path";
import { replaceFile } from "../../files/replace-file.ts";
import type { Context } from "../../model/context.ts";
import type { GradeReport } from "../../model/grade-report.ts";
import { STATE } from "../workspace.ts";
import { scopeOf } from "./grade.ts";
import { warnUnsaved } from "../../files/warn-unsaved.ts";

/**
 * Saves a kata's last full report next to the history. The last measured budgets go into a separate
 * file, so that `kata review` still has them after a failed grade.
 */
export function saveLastReport(
  ctx: Pick<Context, "stderr">,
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
    warnUnsaved(ctx, files.report, error, "The grade counts, but its full report was not saved.");
  }
}

export function reportFiles(workspace: string, slug: string): { report: string; budgets: string } {
  const stem = join(workspace, STATE, "reports", slug);
  return { report: `${stem}.json`, budgets: `${stem}.budgets.json` };
}
