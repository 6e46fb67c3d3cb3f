import { join } from "node:path";
import { isMissingOrEmpty } from "../../../../graders/files/index.ts";
import {
  findWorkspace,
  type MockEnd,
  mocksOf,
  skimRecords,
} from "../../../../graders/records/index.ts";
import {
  type InterviewFolder,
  readFriendResult,
  readSheetFile,
} from "../../../../graders/rounds/index.ts";
import {
  type Debrief,
  debriefOf,
  readStoredGrade,
  recordedGrade,
  type RoundReport,
  withRating,
} from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { gradeDesign } from "./grade-design.ts";
import { splitReport } from "./interview-report.ts";
import type { OpenSession } from "./open-session.ts";

/** Reads what an interview earned when it ended. Only an abandoned one, which earned nothing, is graded now. */
export function readReport(ctx: CliContext, open: OpenSession): RoundReport {
  const { session, folder } = open;
  const stored = readStoredGrade(ctx, folder);
  if (stored !== undefined) return { grade: stored.grade };
  const end = recordedEnd(ctx, folder);
  if (end === undefined && isMissingOrEmpty(folder.report))
    return { grade: gradeDesign(ctx, open).grade };
  const text = readSheetFile(folder.report);
  return {
    grade: recordedGrade(session.setup.level, end),
    ...(text && { written: splitReport(text) }),
  };
}

/** The grade together with the conversation, and with all ratings so far. */
export function ratedDebrief(
  ctx: CliContext,
  { session, folder }: OpenSession,
  { grade }: RoundReport,
): Debrief {
  return withRating(debriefOf(session, grade), session, readFriendResult(ctx, folder.dir));
}

/** The interview's line in the history of the workspace that holds it. */
export function recordedEnd({ stderr }: CliContext, { dir }: InterviewFolder): MockEnd | undefined {
  const workspace = findWorkspace(dir);
  return mocksOf(skimRecords({ cwd: workspace, stderr })).find(
    ({ folder }) => folder !== undefined && join(workspace, folder) === dir,
  );
}
