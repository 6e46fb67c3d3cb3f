import type { Diagnostic } from "../text/diagnostic.ts";

/** The doubts about steps that the user has written, but that kata cannot run or recognize. Any other asks for a step. */
const ABOUT_WRITTEN_STEPS: ReadonlySet<Diagnostic["rule"]> = new Set([
  "cannot-run",
  "cannot-run-script",
  "claim-end-not-checked",
  "claim-expiry-not-checked",
  "finishing-job-not-checked",
  "flaw-not-checked",
  "job-not-run",
  "limit-not-checked",
  "lookup-not-checked",
  "own-answer-not-checked",
  "ranking-not-checked",
  "readers-not-checked",
  "refund-not-run",
  "replay-not-checked",
  "retry-condition-not-checked",
  "scenario-not-checked",
  "secret-not-checked",
  "too-many-interleavings",
  "window-not-checked",
] as const);

/** Whether the user's words can settle a doubt. They never stand for a missing step, statement or value. */
export function takesWords(doubt: Diagnostic): boolean {
  if (doubt.rule === "stand-in-not-checked") return doubt.params.isWaived !== true;
  return ABOUT_WRITTEN_STEPS.has(doubt.rule);
}
