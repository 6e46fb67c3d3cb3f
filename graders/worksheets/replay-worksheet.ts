import { type BlockedRun, blockedRunsOf } from "../designs/advice/blocked-runs.ts";
import { type FindingReplay, replaysOf } from "../designs/advice/replays.ts";
import type { WorksheetReport } from "../designs/judge/points/worksheet-report.ts";
import type { Run } from "../designs/model/run.ts";
import { scenarioRunsOf } from "../designs/judge/verdict/scenario-runs.ts";
import type { Worksheet } from "../designs/syntax/document/parse-worksheet.ts";
import type { Overrides } from "../designs/problem/assumption-values.ts";
import type { System } from "../designs/problem/system.ts";
import { sheetSubject } from "./sheet-subject.ts";

/** The failing runs of a graded worksheet's scenarios, each challenge's simplest first. */
export function failingRunsOfWorksheet(
  system: System,
  worksheet: Worksheet,
  { design }: WorksheetReport,
  set: Overrides = {},
): Run[] {
  const subject = sheetSubject(system, worksheet, set);
  return design.challenges
    .filter(({ state }) => state === "failed")
    .flatMap(({ id }) => scenarioRunsOf(subject, worksheet, id))
    .filter(({ wrong }) => wrong !== undefined);
}

/**
 * The replays of a graded worksheet's races, retries and crashes.
 * @param set the assumptions that were changed for the grade
 */
export function replayWorksheet(
  system: System,
  worksheet: Worksheet,
  report: WorksheetReport,
  set: Overrides = {},
): FindingReplay[] {
  return replaysOf(sheetSubject(system, worksheet, set), worksheet, report.design);
}

/** The races, retries and crashes that a graded worksheet survives. Costs several grades. */
export function blockedRunsOfWorksheet(
  system: System,
  worksheet: Worksheet,
  report: WorksheetReport,
  set: Overrides = {},
): BlockedRun[] {
  return blockedRunsOf(sheetSubject(system, worksheet, set), worksheet, report.design);
}
