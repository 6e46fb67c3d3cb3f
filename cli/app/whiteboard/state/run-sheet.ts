import { adviseOnEdition } from "../../../../graders/compat/advise-on-edition.ts";
import { formatOf } from "../../../../graders/compat/format-of.ts";
import { atVersion, versionOf } from "../../../../graders/compat/worksheet-versions.ts";
import type { System } from "../../../../graders/designs/definition/system.ts";
import type { Calculation } from "../../../../graders/designs/calculate/calculation.ts";
import type { EditionAdvice } from "../../../../graders/designs/grading/edition-advice.ts";
import { judgeDesign } from "../../../../graders/designs/judge/judge-design.ts";
import type { OpenQuestion } from "../../../../graders/designs/graph/open-question.ts";
import { subjectFor } from "../../../../graders/designs/judge/subject-for.ts";
import type { Subject } from "../../../../graders/designs/judge/subject.ts";
import type { Worksheet } from "../../../../graders/designs/document/parse-worksheet.ts";
import { readAssumptions } from "../../../../graders/designs/grading/estimates/own-assumptions.ts";
import { gradeWorksheet } from "../../../../graders/compat/grade-worksheet.ts";
import type { WorksheetReport } from "../../../../graders/designs/grading/worksheet-report.ts";
import { type Finding, findingsOf } from "../../../../graders/designs/advice/findings.ts";
import { repairsFor } from "../../../../graders/designs/advice/repairs.ts";
import { type Repair } from "../../../../graders/designs/edit/repair.ts";
import { PASS_MARK_PERCENT } from "../../../../graders/designs/grading/pass-mark.ts";
import { readSheet } from "../../../../graders/designs/edit/read-board.ts";
import { calculateSheet } from "../../../../graders/designs/judge/calculate-sheet.ts";

export interface Run {
  readonly report: WorksheetReport;
  /** Undefined for a sheet with one drawn diagram. */
  readonly calculation: Calculation | undefined;
  readonly findings: readonly Finding[];
  readonly repairOf: (finding: Finding) => Repair | undefined;
  readonly adviseOnEdition: () => EditionAdvice | null;
}

/** Grades a sheet as `kata worksheet grade` does by default. */
export function runSheet(definition: System, text: string, reveal: boolean): Run {
  const sheet = readSheet(text).worksheet;
  const options = { hints: true, threshold: PASS_MARK_PERCENT, reveal };
  const report = gradeWorksheet(definition, sheet, options);
  const subject = subjectOf(definition, sheet);
  if (subject === undefined || report.design === null)
    return {
      report,
      calculation: undefined,
      findings: [],
      repairOf: () => undefined,
      adviseOnEdition: () => null,
    };
  const calculation = calculateSheet(subject, sheet);
  return {
    report,
    calculation,
    findings: findingsOf(report.design, calculation, subject.format),
    repairOf: repairsFor(subject, text, calculation.plan),
    adviseOnEdition: () => adviseOnEdition(definition, sheet, report, options),
  };
}

/** What kata asks about a sheet's steps. That gives no grade away, so a round asks it too. */
export function questionsOn(definition: System, text: string): readonly OpenQuestion[] {
  const sheet = readSheet(text).worksheet;
  const subject = subjectOf(definition, sheet);
  return subject === undefined ? [] : judgeDesign(subject, sheet).questions;
}

/** The task of the sheet's own version. Undefined for a system or a sheet with one drawn diagram. */
export function subjectOf(definition: System, sheet: Worksheet): Subject | undefined {
  const system = atVersion(definition, versionOf(definition, sheet));
  if (system.design === undefined || sheet.design === undefined) return undefined;
  const { values } = readAssumptions(system, sheet);
  return subjectFor(
    system,
    system.design,
    values,
    formatOf(system.design),
    sheet.front?.edition ?? 1,
  );
}
