import { readFileSync } from "node:fs";
import { isFile, isMissingOrEmpty, pathFrom, saveFile } from "../../../../graders/files/index.ts";
import {
  appendSessionEvent,
  completeSheet,
  createFolder,
  readSheetFile,
  roundSheet,
  type SessionEvent,
} from "../../../../graders/rounds/index.ts";
import { readStoredGrade, storeGrade } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { defaultSheet } from "../../designs/default-sheet.ts";
import { keepNotationBeside } from "../../designs/notation-file.ts";
import { discloseSheet } from "./disclose-sheet.ts";
import { gradeDesign } from "./grade-design.ts";
import { interviewReport, withRubricOf } from "./interview-report.ts";
import type { OpenSession } from "./open-session.ts";
import { ratedDebrief, recordedEnd } from "./read-report.ts";

/** Writes a new round's blank sheet, and begins its log. @throws KataError `session-exists`, `cannot-write` */
export async function createRoundFiles(
  ctx: CliContext,
  { session, folder }: OpenSession,
): Promise<void> {
  const { system, setup, isReactive } = session;
  const blank = await defaultSheet(ctx, system, "candidate", setup.overrides);
  const isShort = isReactive || setup.role === "friend";
  createFolder(folder, isShort ? roundSheet(system, blank) : blank, pathFrom(ctx.cwd, folder.dir));
  keepNotationBeside(blank, folder.dir);
  for (const event of session.events) appendSessionEvent(folder.log, event);
}

/** Logs an event. Before a twist, it also keeps a copy of the worksheet. */
export function keepEvent({ session, folder }: OpenSession, event: SessionEvent): void {
  if (event.kind === "twist") {
    const sheet = session.snapshots.get("twist") ?? readSheetFile(folder.worksheet);
    if (sheet !== undefined) saveFile(folder.beforeTwist, sheet);
  }
  appendSessionEvent(folder.log, event);
}

/**
 * Grades an interview that has just ended, stores the grade, and writes the report. It first saves the spoken answers
 * into the worksheet, so that grading it again gives the same points.
 */
export async function finishInterview(ctx: CliContext, open: OpenSession): Promise<void> {
  const { session, folder } = open;
  await discloseSheet(ctx, open);
  const written = readSheetFile(folder.worksheet);
  const after = written === undefined ? undefined : completeSheet(session, written);
  if (after !== undefined && after !== written) saveFile(folder.worksheet, after);
  storeGrade(folder, gradeDesign(ctx, open));
  updateReport(ctx, open);
}

/** Writes the report again with the latest ratings. Without a stored grade, the report stays as it is. */
export function updateReport(ctx: CliContext, open: OpenSession): void {
  const { session, folder } = open;
  const stored = readStoredGrade(ctx, folder);
  if (stored === undefined) return;
  const before = isFile(folder.report) ? readFileSync(folder.report, "utf8") : "";
  const report = interviewReport(session, ratedDebrief(ctx, open, stored));
  saveFile(folder.report, withRubricOf(before, report));
}

/** Writes the report of an interview that is over, unless it has one. No interview is graded twice. */
export async function ensureReport(ctx: CliContext, open: OpenSession): Promise<void> {
  const { folder } = open;
  if (!isMissingOrEmpty(folder.report)) return;
  if (isFile(folder.grade)) updateReport(ctx, open);
  else if (recordedEnd(ctx, folder) === undefined) await finishInterview(ctx, open);
}
