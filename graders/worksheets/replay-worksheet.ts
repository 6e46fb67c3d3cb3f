import { type FindingReplay, replaysOf } from "../designs/review/advice/replays.ts";
import type { WorksheetReport } from "../designs/review/points/worksheet-report.ts";
import type { Worksheet } from "../designs/sheet/document/parse-worksheet.ts";
import type { Overrides } from "../designs/task/assumption-values.ts";
import type { System } from "../designs/task/system.ts";
import { hasTypedSteps } from "../designs/task/design-parts.ts";
import { sheetSubject } from "./sheet-subject.ts";
import { atVersion } from "./worksheet-versions.ts";

/**
 * The replays of a graded sheet's races, retries and crashes. Only typed steps can be replayed.
 * @param set the assumptions that were changed for the grade
 */
export function replayWorksheet(
  definition: System,
  worksheet: Worksheet,
  report: WorksheetReport,
  set: Overrides = {},
): FindingReplay[] {
  const system = atVersion(definition, report.definitionVersion);
  const subject = sheetSubject(system, worksheet, set, report.edition);
  if (subject === undefined || !hasTypedSteps(subject.task) || report.design === null) return [];
  return replaysOf(subject, worksheet, report.design);
}
