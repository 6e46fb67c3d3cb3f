import { mkdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { plural, withSlashes, type GradeReport } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { appendLine } from "../workspace/append-line.ts";
import { STATE } from "../workspace/workspace.ts";
import { writeProblem } from "../workspace/write-problem.ts";
import { gradeOf } from "./grade.ts";
import { type HistoryEvent, type HistoryLine, parseLine } from "./history-line.ts";
import { keepLastReport } from "./last-report.ts";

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
  const file = historyFile(workspace);
  const lines: HistoryLine[] = [];
  const damaged: number[] = [];
  readText(ctx, file)
    .split("\n")
    .forEach((text, index) => {
      if (text.trim() === "") return;
      const line = parse(text.trim());
      if (line === undefined) damaged.push(index + 1);
      else lines.push(line);
    });
  if (damaged.length > 0) {
    const which = plural(damaged.length, "line");
    const shown = damaged.slice(0, 5).join(", ") + (damaged.length > 5 ? ", …" : "");
    ctx.stderr.write(`Warning: ${which} ${shown} of ${file} cannot be read, skipped.\n`);
  }
  return lines;
}

function append(ctx: Warned, workspace: string, line: HistoryLine, consequence: string): boolean {
  const file = historyFile(workspace);
  try {
    mkdirSync(join(workspace, STATE), { recursive: true });
    appendLine(file, JSON.stringify(line));
    return true;
  } catch (error) {
    ctx.stderr.write(`Warning: ${file}: ${writeProblem(error)}. ${consequence}.\n`);
    return false;
  }
}

function readText(ctx: Warned, file: string): string {
  try {
    return readFileSync(file).toString();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== "ENOENT" && code !== "ENOTDIR") {
      ctx.stderr.write(`Warning: ${file} cannot be read: ${writeProblem(error)}.\n`);
    }
    return "";
  }
}
