import { join, relative } from "node:path";
import { withSlashes, type GradeReport } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { appendLine } from "../workspace/append-line.ts";
import { readLog } from "../workspace/read-log.ts";
import { STATE } from "../workspace/workspace.ts";
import { writeProblem } from "../workspace/write-problem.ts";
import { gradeOf } from "./grade.ts";
import { type HistoryEvent, type HistoryLine, parseLine } from "./history-line.ts";
import { keepLastReport } from "./keep-report.ts";

type Warned = Pick<CliContext, "stderr">;

export function historyFile(workspace: string): string {
  return join(workspace, STATE, "history.ndjson");
}

/** Keeps a grade. A disk that refuses costs a warning, never the grade. */
export function appendReport(ctx: Warned, workspace: string, report: GradeReport): boolean {
  const grade = { ...gradeOf(report), file: withSlashes(relative(workspace, report.subject.file)) };
  const isKept = append(ctx, workspace, grade, "This grade was not saved");
  if (isKept) keepLastReport(ctx, workspace, report);
  return isKept;
}

export function appendEvent(ctx: Warned, workspace: string, event: HistoryEvent): boolean {
  return append(ctx, workspace, event, "This was not recorded");
}

/** Oldest first. A torn line, or a file that cannot be read, is a warning and never fatal. */
export function readHistory(
  ctx: Warned,
  workspace: string,
  parse: typeof parseLine = parseLine,
): HistoryLine[] {
  return readLog(ctx, historyFile(workspace), parse);
}

function append(ctx: Warned, workspace: string, line: HistoryLine, consequence: string): boolean {
  const file = historyFile(workspace);
  try {
    appendLine(file, JSON.stringify(line));
    return true;
  } catch (error) {
    ctx.stderr.write(`Warning: ${file}: ${writeProblem(error)}. ${consequence}.\n`);
    return false;
  }
}
