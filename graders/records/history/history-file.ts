import { join, relative } from "node:path";
import { appendLine } from "../../files/append-line.ts";
import { withSlashes } from "../../files/canonical-path.ts";
import { readLog } from "../../files/read-log.ts";
import type { Context } from "../../model/context.ts";
import type { GradeReport } from "../../model/grade-report.ts";
import { STATE } from "../workspace.ts";
import { gradeOf } from "./grade.ts";
import { type HistoryEvent, type HistoryLine, parseLine } from "./history-line.ts";
import { saveLastReport } from "./save-report.ts";
import { warnUnsaved } from "../../files/warn-unsaved.ts";

type WithStderr = Pick<Context, "stderr">;

const NOT_RECORDED: Partial<Record<HistoryEvent["event"], string>> = {
  hint: "This hint was not recorded, so the next one stays locked.",
  "gave-up": "Giving up was not recorded, so the review stays locked.",
};

export function historyFile(workspace: string): string {
  return join(workspace, STATE, "history.ndjson");
}

/** Saves a grade. A failed write prints a warning, so the user still gets the grade. */
export function appendReport(ctx: WithStderr, workspace: string, report: GradeReport): boolean {
  const grade = { ...gradeOf(report), file: withSlashes(relative(workspace, report.subject.file)) };
  const isSaved = append(ctx, workspace, grade, "This grade was not saved.");
  if (isSaved) saveLastReport(ctx, workspace, report);
  return isSaved;
}

export function appendEvent(ctx: WithStderr, workspace: string, event: HistoryEvent): boolean {
  return append(ctx, workspace, event, NOT_RECORDED[event.event] ?? "This was not recorded.");
}

/** Oldest first. A damaged line, or a file that cannot be read, is a warning and never fatal. */
export function readHistory(
  ctx: WithStderr,
  workspace: string,
  parse: typeof parseLine = parseLine,
): readonly HistoryLine[] {
  return readLog(ctx, historyFile(workspace), parse);
}

function append(
  ctx: WithStderr,
  workspace: string,
  line: HistoryLine,
  consequence: string,
): boolean {
  const file = historyFile(workspace);
  try {
    appendLine(file, JSON.stringify(line));
    return true;
  } catch (error) {
    warnUnsaved(ctx, file, error, consequence);
    return false;
  }
}
