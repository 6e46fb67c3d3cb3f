import { PACKAGE_ROOT } from "../../../../graders/files/index.ts";
import { gradeAttempt, loadKata } from "../../../../graders/katas/index.ts";
import type { GradeReport } from "../../../../graders/model/index.ts";

/** Grades one of our solutions exactly as an attempt is graded, budgets included. Nothing is recorded. */
export function gradeReference(slug: string, signal: AbortSignal): Promise<GradeReport> {
  const kata = loadKata({ root: PACKAGE_ROOT }, slug);
  return gradeAttempt({ kata, file: kata.paths.reference, budget: true, signal });
}
