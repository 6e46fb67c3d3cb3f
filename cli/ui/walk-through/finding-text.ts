import { type Finding, messageOf } from "../../../graders/designs/index.ts";

/** What goes wrong in a walk-through's design. It is not the learner's design, and they are to find the fix. */
export function findingText(finding: Finding): string {
  if (finding.rule === "wrong-answer")
    return `${finding.params.choice} With that choice, ${finding.params.consequence}.`;
  const { what, why } = messageOf(finding);
  return why === undefined ? what : `${what} ${why}`;
}
