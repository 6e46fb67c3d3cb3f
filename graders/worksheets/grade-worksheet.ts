import type { System } from "../designs/task/system.ts";
import type { Worksheet } from "../designs/sheet/document/parse-worksheet.ts";
import { gradeDesign } from "../designs/review/points/grade-design.ts";
import {
  type GradeOptions,
  gradeSheet,
  type Standard,
} from "../designs/review/points/grade-sheet.ts";
import type { Judge, WorksheetReport } from "../designs/review/points/worksheet-report.ts";
import { calculateSheet } from "../designs/review/verdict/calculate-sheet.ts";
import { subjectFor } from "../designs/review/verdict/subject-for.ts";
import { tableAliases } from "../designs/sheet/names/table-aliases.ts";
import { formatOf } from "./format-of.ts";
import { gradeKeywords } from "../compat/format-1/grade-keywords.ts";
import { atVersion, versionOf } from "./worksheet-versions.ts";

/** Grades a sheet of any format, by the version of the definition that it was written for. */
export function gradeWorksheet(
  definition: System,
  worksheet: Worksheet,
  options: GradeOptions,
): WorksheetReport {
  const system = atVersion(definition, versionOf(definition, worksheet));
  const { design: task } = system;
  if (task === undefined) {
    const latest = atVersion(definition, (definition.design?.since ?? Infinity) - 1);
    const report = gradeSheet(
      { system, latest, lastEdition: 1, judge: gradeKeywords },
      worksheet,
      options,
    );
    // A report of format 1 always shows the expected answers, and judges prose in its hints.
    return { ...report, isRevealed: true, prose: [] };
  }
  const format = formatOf(task);
  const judge: Judge = (sheet, read, request) =>
    gradeDesign(sheet, read, { ...request, system, task, format });
  const aliasesIn: Standard["aliasesIn"] = (sheet, assumptions, edition) => {
    const subject = subjectFor(system, task, assumptions, format, edition);
    return tableAliases(task, calculateSheet(subject, sheet).blueprint.design.ownNames?.all ?? []);
  };
  const { lastEdition } = format;
  return gradeSheet(
    { system, latest: definition, lastEdition, judge, aliasesIn },
    worksheet,
    options,
  );
}
