import { join } from "node:path";
import { storedEdition } from "../../../../graders/designs/index.ts";
import { isMissingOrEmpty } from "../../../../graders/files/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import {
  firstDesignFacts,
  interviewFolder,
  isAbandoned,
  type OpenMock,
  pointsOf,
  readSheetFile,
  type RoundResult,
  scoreRound,
} from "../../../../graders/rounds/index.ts";
import type { CliContext } from "../../../context.ts";
import { verdictText } from "../../../ui/worksheet/report-summary.ts";
import { openSession } from "./open-session.ts";
import { writeReport } from "./round-files.ts";

/** Scores a design round from its files, after writing the interview's report if that is still missing. */
export async function designResult(ctx: CliContext, mock: OpenMock): Promise<RoundResult> {
  const workspace = findWorkspace(ctx.cwd);
  const dir = join(workspace, mock.folder);
  if (isMissingOrEmpty(interviewFolder(dir).log))
    return { points: 0, minutes: 0, hints: 0, facts: ["The interview did not take place."] };
  const interview = await openSession(ctx, workspace, { resume: dir });
  const { session, folder } = interview;
  if (isMissingOrEmpty(folder.report)) await writeReport(ctx, interview);
  const time = {
    minutes: Math.round(session.at / 60_000),
    hints: session.hints,
    level: session.setup.level,
  };
  const sheet = readSheetFile(folder.worksheet);
  if (sheet === undefined)
    return { ...time, points: 0, facts: ["The worksheet could not be read."] };
  const score = scoreRound(session, sheet);
  const { points, first, best } = score;
  const { isDrawn } = best.diagram;
  const edition = storedEdition(best.edition);
  const early = isDrawn &&
    isAbandoned(points, time.minutes, mock.plannedMinutes) && { isAbandoned: true };
  if (first === undefined)
    return { ...time, ...edition, ...early, points, isDrawn, facts: [verdictText(best)] };
  const firstPoints = pointsOf(first);
  const facts = [verdictText(best, ["openQuestions"]), ...firstDesignFacts(score)];
  return { ...time, ...edition, ...early, points, firstPoints, isDrawn, facts };
}
