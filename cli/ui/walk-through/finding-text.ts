import { type Finding, messageOf } from "../../../graders/designs/index.ts";

/** What goes wrong in a walk-through's design. It is not the learner's design, and they are to find the fix. */
export function findingText(finding: Finding): string {
  const why = finding.rule === "wrong-answer" ? undefined : messageOf(finding).why;
  return why === undefined ? findingSummary(finding) : `${findingSummary(finding)} ${why}`;
}

/** What goes wrong, without why it matters. */
export function findingSummary(finding: Finding): string {
  return finding.rule === "wrong-answer"
    ? `The design says: “${finding.params.choice}” The problem: ${finding.params.consequence}.`
    : messageOf(finding).what;
}
