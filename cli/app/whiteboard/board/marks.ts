import type { ReportedFinding } from "../../../../graders/designs/index.ts";

export const MARKS = {
  fault: { sign: "!", label: "prevents a pass" },
  question: { sign: "?", label: "has a question" },
  flaw: { sign: "!", label: "costs points" },
} as const;

export type Mark = keyof typeof MARKS;

/** The most severe mark for the findings at a box or a step. `fault` means that the design fails. */
export function markOf(
  findings: readonly Pick<ReportedFinding, "isGate" | "isQuestion">[],
  isAsked = false,
): Mark | undefined {
  if (findings.some(({ isGate, isQuestion }) => isGate && isQuestion !== true)) return "fault";
  if (isAsked || findings.some(({ isQuestion }) => isQuestion === true)) return "question";
  return findings.length > 0 ? "flaw" : undefined;
}
