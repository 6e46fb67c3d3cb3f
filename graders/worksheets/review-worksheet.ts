import { type Review, reviewOf } from "../designs/review/advice/review.ts";
import type { Overrides } from "../designs/task/assumption-values.ts";
import type { System } from "../designs/task/system.ts";
import type { Worksheet } from "../designs/sheet/document/parse-worksheet.ts";
import type { WorksheetReport } from "../designs/review/points/worksheet-report.ts";
import { sheetSubject } from "./sheet-subject.ts";

/**
 * What is left to do on a graded worksheet, or where it has lost points.
 * @param set the assumptions that were changed for the grade
 */
export function reviewWorksheet(
  system: System,
  worksheet: Worksheet,
  report: WorksheetReport,
  set: Overrides = {},
  { skipsRemedies = false }: { readonly skipsRemedies?: boolean } = {},
): Review {
  const subject = sheetSubject(system, worksheet, set);
  return reviewOf(subject, worksheet, report, skipsRemedies);
}
