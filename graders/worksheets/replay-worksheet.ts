import { type FindingReplay, replaysOf } from "../designs/review/advice/replays.ts";
import { readAssumptions } from "../designs/review/points/estimates/own-assumptions.ts";
import type { WorksheetReport } from "../designs/review/points/worksheet-report.ts";
import { subjectFor } from "../designs/review/verdict/subject-for.ts";
import type { Worksheet } from "../designs/sheet/document/parse-worksheet.ts";
import type { Overrides } from "../designs/task/assumption-values.ts";
import type { System } from "../designs/task/system.ts";
import { hasTypedSteps } from "../designs/task/design-parts.ts";
import { formatOf } from "./format-of.ts";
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
  const { design: task } = system;
  if (task === undefined || !hasTypedSteps(task) || report.design === null) return [];
  const { values } = readAssumptions(system, worksheet, set);
  const subject = subjectFor(system, task, values, formatOf(task), report.edition);
  return replaysOf(subject, worksheet, report.design);
}
