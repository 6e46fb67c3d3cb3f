import { join } from "node:path";
import { isMissingOrEmpty } from "../../../../graders/files/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import {
  interviewFolder,
  isAbandoned,
  type OpenMock,
  readSheetFile,
  type RoundResult,
} from "../../../../graders/rounds/index.ts";
import { readStoredGrade, type StoredGrade } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { gradeDesign } from "./grade-design.ts";
import { reportedPoints } from "./interview-report.ts";
import { type OpenSession, openSession } from "./open-session.ts";
import { ensureReport, finishInterview } from "./round-files.ts";

/** The result of a design round, for the history. It ends the interview if that is still under way. */
export async function designResult(ctx: CliContext, mock: OpenMock): Promise<RoundResult> {
  const workspace = findWorkspace(ctx.cwd);
  const dir = join(workspace, mock.folder);
  if (isMissingOrEmpty(interviewFolder(dir).log))
    return { points: 0, minutes: 0, hints: 0, facts: ["The interview did not take place."] };
  const interview = await openSession(ctx, workspace, { resume: dir });
  const { session, folder } = interview;
  await (session.isDone ? ensureReport : finishInterview)(ctx, interview);
  const result = readStoredGrade(ctx, folder)?.result ?? reportedResult(ctx, interview);
  const minutes = Math.round(session.at / 60_000);
  const early = result.isDrawn === true &&
    isAbandoned(result.points, minutes, mock.plannedMinutes) && { isAbandoned: true };
  return { minutes, hints: session.hints, level: session.setup.level, ...early, ...result };
}

/** The result of an interview without a stored grade, as from kata 0.8.0 or earlier. Its report has its points. */
function reportedResult(ctx: CliContext, interview: OpenSession): StoredGrade["result"] {
  const { result: today } = gradeDesign(ctx, interview);
  const reported = reportedPoints(readSheetFile(interview.folder.report) ?? "");
  if (reported === undefined) return today;
  return {
    // A report leaves out the points of a first design that got the same.
    ...(today.firstPoints !== undefined && { firstPoints: reported.points }),
    ...reported,
    isDrawn: today.isDrawn === true,
    facts: ["These are the points in the interview's report."],
  };
}
