import { gradeWorksheet, sheetSubject } from "../../../../graders/worksheets/index.ts";
import {
  hasChoices,
  calculateSheet,
  type Calculation,
  type ReportedFinding,
  findingsOf,
  type GradeOptions,
  judgeDesign,
  type OpenQuestion,
  PASS_MARK_PERCENT,
  readSheet,
  type System,
  type WorksheetReport,
} from "../../../../graders/designs/index.ts";

export interface Run {
  /** The grade. `report.reached` is false while the verdict depends on skipped incidents. */
  readonly report: WorksheetReport;
  /** Whether the problem has incidents that were not simulated, as after an edit. */
  readonly hasSkippedIncidents: boolean;
  readonly calculation: Calculation;
  readonly findings: readonly ReportedFinding[];
}

/** Grades a worksheet as `kata worksheet grade` does by default. */
export function runSheet(
  system: System,
  text: string,
  choices: Pick<GradeOptions, "reveal" | "set" | "skipsIncidents">,
): Run {
  const sheet = readSheet(text).worksheet;
  const options = { threshold: PASS_MARK_PERCENT, ...choices };
  const report = gradeWorksheet(system, sheet, options);
  const subject = sheetSubject(system, sheet, choices.set);
  const calculation = calculateSheet(subject, sheet);
  const hasSkippedIncidents =
    choices.skipsIncidents === true && Object.keys(subject.task.incidents ?? {}).length > 0;
  const { isComputed, missedGates } = report.design;
  const awaitsIncidents = hasSkippedIncidents && isComputed && missedGates.length === 0;
  return {
    report: awaitsIncidents ? { ...report, reached: false } : report,
    hasSkippedIncidents,
    calculation,
    findings: findingsOf(report.design, calculation),
  };
}

/** The open questions about the steps. They reveal no grade, so mock interviews show them too. */
export function questionsOn(system: System, text: string): readonly OpenQuestion[] {
  const sheet = readSheet(text).worksheet;
  const subject = sheetSubject(system, sheet);
  return judgeDesign(subject, sheet, { skipsIncidents: true }).questions.filter(hasChoices);
}
