import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  isMissingOrEmpty,
  removeState,
  saveFile,
  warnIfDamaged,
} from "../../../graders/files/index.ts";
import { type Context, KataError } from "../../../graders/model/index.ts";
import {
  type Dated,
  findWorkspace,
  type MockEnd,
  readRecords,
} from "../../../graders/records/index.ts";
import {
  type FollowUp,
  mockStateFile,
  type OpenMock,
  readAnswers,
  readMock,
  recordMock,
  type RoundResult,
  withAnswers,
} from "../../../graders/rounds/index.ts";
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
