import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  type Context,
  isMissingOrEmpty,
  KataError,
  removeState,
  saveFile,
  warnIfDamaged,
} from "../../../graders/katas/index.ts";
import { readRecords } from "../../../graders/records/history/records.ts";
import type { Dated, MockEnd } from "../../../graders/records/history/rounds.ts";
import { findWorkspace } from "../../../graders/records/workspace.ts";
import {
  type FollowUp,
  readAnswers,
  withAnswers,
} from "../../../graders/rounds/lifecycle/follow-up-answers.ts";
import { mockStateFile } from "../../../graders/rounds/lifecycle/mock-state-file.ts";
import { type OpenMock, readMock } from "../../../graders/rounds/lifecycle/open-mock.ts";
import { recordMock, type RoundResult } from "../../../graders/rounds/lifecycle/record-mock.ts";
import { mockReport } from "./mock-report.ts";

export interface EndedRound {
  /** Its line in the history. */
  readonly end: Dated<MockEnd>;
  readonly followUps: readonly FollowUp[];
  /** The result and the follow-ups, in Markdown. */
  readonly summary: string;
  readonly reportFile: string;
}

/** Writes a round's report, with the answers saved so far, and records it. Undefined if it was ended elsewhere first. */
export function endRound(
  ctx: Context,
  mock: OpenMock,
  result: RoundResult,
): EndedRound | undefined {
  const folder = join(findWorkspace(ctx.cwd), mock.folder);
  const followUps = withAnswers(result.questions ?? [], readAnswers(ctx, folder));
  const summary = mockReport(mock, result, followUps, readRecords(ctx).of(mock.task).isUnlocked);
  const reportFile = join(folder, "report.md");
  const end = recordMock(ctx, mock, result, () => {
    // A finished design interview has a fuller report of its own.
    if (mock.format !== "design" || isMissingOrEmpty(reportFile)) saveFile(reportFile, summary);
  });
  return end && { end, followUps, summary, reportFile };
}

/**
 * Abandons the open round, and keeps its files. This is also how the user recovers from a damaged one.
 * @returns the round, unless it was damaged
 * @throws KataError `no-mock`
 */
export function dropRound(ctx: Context): OpenMock | undefined {
  const workspace = findWorkspace(ctx.cwd);
  const file = mockStateFile(workspace);
  if (!existsSync(file)) throw new KataError("no-mock", {});
  const mock = warnIfDamaged(ctx, () => readMock(workspace), "Removing it.");
  removeState(file);
  return mock;
}
