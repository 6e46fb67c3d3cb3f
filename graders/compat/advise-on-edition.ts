import type { System } from "../designs/task/system.ts";
import type { Worksheet } from "../designs/sheet/document/parse-worksheet.ts";
import { NEWEST_EDITION } from "../designs/task/editions/editions.ts";
import { type EditionAdvice, compareEditions } from "../designs/review/points/edition-advice.ts";
import type { GradeOptions } from "../designs/review/points/grade-sheet.ts";
import type { WorksheetReport } from "../designs/review/points/worksheet-report.ts";
import { gradeWorksheet } from "./grade-worksheet.ts";

/**
 * Grades a sheet a second time, by the newest edition. Null if the report already follows that
 * edition, or if the sheet's format has no later one.
 */
export function adviseOnEdition(
  definition: System,
  worksheet: Worksheet,
  report: WorksheetReport,
  options: GradeOptions,
): EditionAdvice | null {
  if (report.edition === NEWEST_EDITION.number) return null;
  const newest = gradeWorksheet(definition, worksheet, {
    ...options,
    edition: NEWEST_EDITION.number,
  });
  return newest.edition === report.edition ? null : compareEditions(report, newest);
}
