import { join } from "node:path";
import {
  pathFrom,
  saveFile,
  KataError,
  isMissingOrEmpty,
} from "../../../../../graders/katas/index.ts";
import type { OpenMock } from "../../../../../graders/rounds/lifecycle/open-mock.ts";
import { recordMock } from "../../../../../graders/rounds/lifecycle/record-mock.ts";
import { readRecords } from "../../../../../graders/records/history/records.ts";
import { findWorkspace } from "../../../../../graders/records/workspace.ts";
import type { CliContext } from "../../../../context.ts";
import { mockReport } from "../../../../workspace/rounds/mock-report.ts";
import { readLines } from "../../../io/line-source.ts";
import { renderMarkdown } from "../../../../ui/text/markdown.ts";
import { askFollowUps, statementQuestions } from "./follow-ups.ts";
import { resultOf } from "./round-result.ts";

/** Grades the work, asks the follow-ups, and writes and records the report. */
export async function endMock(ctx: CliContext, mock: OpenMock, json: boolean): Promise<void> {
  const { format, task } = mock;
  const workspace = findWorkspace(ctx.cwd);
  const result = await resultOf(ctx, mock);
  // A design interview has already asked its follow-ups and written its report.
  const questions =
    format === "design" ? [] : (result.questions ?? (await statementQuestions(ctx, task)));
  const lines =
    ctx.isTty && process.stdin.isTTY && !json
      ? readLines(process.stdin, process.stdout)
      : undefined;
  const folder = join(workspace, mock.folder);
  const followUps = await askFollowUps(ctx, questions, folder, lines).finally(() => lines?.close());
  const report = mockReport(mock, result, followUps, readRecords(ctx).of(task).isUnlocked);
  const file = join(folder, "report.md");
  const end = recordMock(ctx, mock, result, () => {
    if (format !== "design" || isMissingOrEmpty(file)) saveFile(file, report);
  });
  if (end === undefined) throw new KataError("no-mock", {});
  ctx.stdout.write(
    json
      ? `${JSON.stringify({ schemaVersion: 1, state: "ended", ...end, facts: result.facts, followUps, report: file }, null, 2)}\n`
      : `\n${renderMarkdown(report, ctx)}\nReport:  ${pathFrom(ctx.cwd, file)}\n`,
  );
}
