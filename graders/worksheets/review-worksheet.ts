import { NO_REVIEW, type Review, reviewOf } from "../designs/review/advice/review.ts";
import type { Overrides } from "../designs/task/assumption-values.ts";
import type { System } from "../designs/task/system.ts";
import type { Worksheet } from "../designs/sheet/document/parse-worksheet.ts";
import { readAssumptions } from "../designs/review/points/estimates/own-assumptions.ts";
import type { WorksheetReport } from "../designs/review/points/worksheet-report.ts";
import { subjectFor } from "../designs/review/verdict/subject-for.ts";
import { formatOf } from "./format-of.ts";
import { atVersion } from "./worksheet-versions.ts";

/**
 * What is left to do on a graded sheet, or where it has lost points. A sheet of format 1 gets neither.
 * @param set the assumptions that were changed for the grade
 */
export function reviewWorksheet(
  definition: System,
  worksheet: Worksheet,
  report: WorksheetReport,
  set: Overrides = {},
): Review {
  const system = atVersion(definition, report.definitionVersion);
  const { design: task } = system;
  if (task === undefined) return NO_REVIEW;
  const { values } = readAssumptions(system, worksheet, set);
  const subject = subjectFor(system, task, values, formatOf(task), report.edition);
  return reviewOf(subject, worksheet, report);
}
