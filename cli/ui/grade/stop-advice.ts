import type { GradeReport } from "../../../graders/model/index.ts";
import { PRINTING_ADVICE } from "./budget-notes.ts";

const ADVICE: Partial<Record<NonNullable<GradeReport["reason"]>, string>> = {
  "timed-out": "Look for a loop that never ends, or for work that grows with every call.",
  "too-slow": "Look for a scan or copy that gets longer as the data grows.",
  "memory-limit": "Look for a loop that never ends, or for data that you never let go of.",
  "output-limit": "Remove what prints, or look for a loop around it that never ends.",
};

/** What to look for in code that ran into a limit of time, memory or output. */
export function stopAdvice({ reason, budgets, output }: GradeReport): string | undefined {
  const advice = reason && ADVICE[reason];
  if (reason !== "timed-out" && reason !== "too-slow") return advice;
  const prints = budgets.length > 0 ? budgets.some((it) => it.prints) : output.trim() !== "";
  return prints ? `${advice} ${PRINTING_ADVICE}` : advice;
}
