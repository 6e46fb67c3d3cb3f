import { isFromBrowser } from "../../../graders/content/model/in-browser.ts";
import { ideaHolds } from "../../../graders/grading/judge/idea.ts";
import type { GradeReport } from "../../../graders/index.ts";
import { scopeOf } from "../../../graders/practice/record/grade.ts";

const OVER_BUDGET = {
  time: "Look for work that every call repeats.",
  growth: "Look for a scan or copy that gets longer as the data grows.",
  count: "Look for calls or messages that you could skip or combine.",
  memory: "Look for data that you keep longer, or in a larger form, than you need.",
};

/** What to look for in code that is over a budget. */
export function budgetAdvice(report: GradeReport): string {
  const kinds = report.budgets.filter(({ outcome }) => outcome === "over").map(({ kind }) => kind);
  // Work that grows also explains a slow time.
  const kind = kinds.includes("growth") ? "growth" : (kinds[0] ?? "time");
  return OVER_BUDGET[kind];
}

/** Why a grade has no budgets, or not all of them. */
export function unmeasuredNote(report: GradeReport): string | undefined {
  if (report.budgets.some(({ outcome }) => outcome === "not-measured"))
    return "A browser cannot measure every budget, so this is not a full grade.";
  if (isFromBrowser(report)) return undefined;
  const awaitsBudgets =
    report.verdict === "failed" && scopeOf(report) === "whole" && !ideaHolds(report);
  return awaitsBudgets && report.isSystem !== true
    ? "Speed and memory are measured once your code follows the main rules."
    : undefined;
}
