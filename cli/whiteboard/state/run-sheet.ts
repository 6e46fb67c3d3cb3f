import { atVersion } from "../../../graders/compat/worksheet-versions.ts";
import type { System } from "../../../graders/worksheet/definition/system.ts";
import {
  type Calculation,
  calculate,
} from "../../../graders/worksheet/design/calculate/calculation.ts";
import { planFor } from "../../../graders/worksheet/design/plan-for.ts";
import { subjectFor } from "../../../graders/worksheet/design/subject-for.ts";
import type { Subject } from "../../../graders/worksheet/design/subject.ts";
import {
  type Worksheet,
  parseWorksheet,
} from "../../../graders/worksheet/document/parse-worksheet.ts";
import { readAssumptions } from "../../../graders/worksheet/grading/estimates/own-assumptions.ts";
import { gradeWorksheet } from "../../../graders/worksheet/grading/grade-worksheet.ts";
import type { WorksheetReport } from "../../../graders/worksheet/grading/worksheet-report.ts";

export interface Run {
  readonly report: WorksheetReport;
  /** Undefined until a step of a request can be read. */
  readonly calculation: Calculation | undefined;
}

/** Grades a sheet as `kata worksheet grade` does by default. */
export function runSheet(definition: System, text: string, reveal: boolean): Run {
  const sheet = parseWorksheet(text);
  const report = gradeWorksheet(definition, sheet, { hints: true, threshold: 60, reveal });
  const subject = subjectOf(atVersion(definition, report.definitionVersion), sheet);
  if (subject === undefined || report.design?.hasLoad !== true)
    return { report, calculation: undefined };
  return { report, calculation: calculate(planFor(subject, sheet)) };
}

/** Undefined for a system or a sheet with one drawn diagram. */
export function subjectOf(system: System, sheet: Worksheet): Subject | undefined {
  if (system.design === undefined || sheet.design === undefined) return undefined;
  const { values } = readAssumptions(system, sheet);
  return subjectFor(system, system.design, values);
}
