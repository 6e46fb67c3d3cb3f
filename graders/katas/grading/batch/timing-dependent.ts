import type { GradeReport } from "../../../model/grade-report.ts";

/** Whether a grade lost points in a way that other work on the machine could have caused. */
export function isTimingDependent({ properties, budgets, reason }: GradeReport): boolean {
  // An input that hung twice has a path: that is an endless loop, however busy the machine is.
  const isEndless = properties.some(({ outcome, path }) => outcome === "timed-out" && path);
  return (
    reason === "noisy" ||
    (reason === "timed-out" && !isEndless) ||
    properties.some(({ outcome }) => outcome === "too-slow") ||
    budgets.some(
      ({ kind, outcome }) => (kind === "time" || kind === "growth") && outcome !== "within",
    )
  );
}
