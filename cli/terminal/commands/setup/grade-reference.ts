import {
  gradeAttempt,
  loadKata,
  PACKAGE_ROOT,
  type GradeReport,
} from "../../../../graders/katas/index.ts";

/** Grades one of our solutions exactly as an attempt is graded, budgets included. Nothing is recorded. */
export function gradeReference(slug: string, signal: AbortSignal): Promise<GradeReport> {
  const kata = loadKata({ root: PACKAGE_ROOT }, slug);
  return gradeAttempt({ kata, file: kata.paths.reference, budget: true, signal });
}
