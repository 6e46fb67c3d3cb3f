import { ideaHolds, type GradeReport } from "../../../graders/index.ts";
import { scopeOf } from "../../../graders/practice/record/grade.ts";

/** Whether nothing that this grade judged is in the candidate's way. Polish may be left. */
export function isAccepted(report: GradeReport): boolean {
  const { solved, verdict, budgets } = report;
  return solved || verdict === "passed" || (budgets.length === 0 && ideaHolds(report));
}

/** Whether this grade solves the kata. A trial does not, and neither does an early level. */
export function isSolved(report: GradeReport): boolean {
  return (report.solved || report.verdict === "passed") && scopeOf(report) === "whole";
}

/** The result in a few words, without the score. */
export function headline(report: GradeReport): string {
  const { verdict, reason, options, levels } = report;
  if (isSolved(report)) return "Solved";
  if (!isAccepted(report)) return reason === undefined ? verdict : `${verdict}: ${reason}`;
  if (levels !== undefined && levels.judged < levels.of) return `level ${levels.judged} passed`;
  if (verdict !== "passed") return "the idea holds";
  return !options.budget && scopeOf(report) === "properties" ? "properties passed" : "passed";
}
