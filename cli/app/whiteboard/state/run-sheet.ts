import { atVersion, versionOf } from "../../../../graders/compat/worksheet-versions.ts";
import type { System } from "../../../../graders/worksheet/definition/system.ts";
import {
  type Calculation,
  calculate,
} from "../../../../graders/worksheet/design/calculate/calculation.ts";
import { judgeDesign } from "../../../../graders/worksheet/design/judge-design.ts";
import type { OpenQuestion } from "../../../../graders/worksheet/design/open-question.ts";
import { planFor } from "../../../../graders/worksheet/design/plan-for.ts";
import { subjectFor } from "../../../../graders/worksheet/design/subject-for.ts";
import type { Subject } from "../../../../graders/worksheet/design/subject.ts";
import {
  type Worksheet,
  parseWorksheet,
} from "../../../../graders/worksheet/document/parse-worksheet.ts";
import { readAssumptions } from "../../../../graders/worksheet/grading/estimates/own-assumptions.ts";
import { gradeWorksheet } from "../../../../graders/worksheet/grading/grade-worksheet.ts";
import type { WorksheetReport } from "../../../../graders/worksheet/grading/worksheet-report.ts";
import { type Finding, findingsOf } from "../../../../graders/worksheet/advice/findings.ts";
import { type Repair, repairsFor } from "../../../../graders/worksheet/advice/repairs.ts";

export interface Run {
  readonly report: WorksheetReport;
  /** Undefined for a sheet with one drawn diagram. */
  readonly calculation: Calculation | undefined;
  readonly findings: readonly Finding[];
  readonly repairOf: (finding: Finding) => Repair | undefined;
}

/** Grades a sheet as `kata worksheet grade` does by default. */
export function runSheet(definition: System, text: string, reveal: boolean): Run {
  const sheet = parseWorksheet(text);
  const report = gradeWorksheet(definition, sheet, { hints: true, threshold: 60, reveal });
  const subject = subjectOf(definition, sheet);
  if (subject === undefined || report.design === null)
    return { report, calculation: undefined, findings: [], repairOf: () => undefined };
  const calculation = calculate(planFor(subject, sheet));
  return {
    report,
    calculation,
    findings: findingsOf(report.design, calculation),
    repairOf: repairsFor(subject, text, calculation.plan),
  };
}

/** What kata asks about a sheet's steps. That gives no grade away, so a round asks it too. */
export function questionsOn(definition: System, text: string): readonly OpenQuestion[] {
  const sheet = parseWorksheet(text);
  const subject = subjectOf(definition, sheet);
  return subject?.task.typedSince === undefined ? [] : judgeDesign(subject, sheet).questions;
}

/** The task of the sheet's own version. Undefined for a system or a sheet with one drawn diagram. */
export function subjectOf(definition: System, sheet: Worksheet): Subject | undefined {
  const system = atVersion(definition, versionOf(definition, sheet));
  if (system.design === undefined || sheet.design === undefined) return undefined;
  const { values } = readAssumptions(system, sheet);
  return subjectFor(system, system.design, values);
}
