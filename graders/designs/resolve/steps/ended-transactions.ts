import { isAlternative } from "../../model/branches.ts";
import type { Path, Step } from "../../model/design.ts";
import { mapSteps, withAttributes } from "../../model/map-steps.ts";

/**
 * Marks the first write after a transaction's end as a commit of its own. No phrase can put it back into that
 * transaction, so there is nothing to ask or to assume.
 */
export function separateAfterCommit(paths: readonly Path[]): Path[] {
  return mapSteps(paths, (step, { steps }) =>
    followsCommit(step, steps) ? withAttributes(step, { commit: "separate" }) : step,
  );
}

function followsCommit(step: Step, steps: readonly Step[]): boolean {
  if (step.verb !== "write") return false;
  const previous = steps.findLast(
    (it) =>
      it.verb === "write" &&
      it.from === step.from &&
      it.to === step.to &&
      (it.line < step.line || (it.line === step.line && it.part < step.part)) &&
      !isAlternative(it, step),
  );
  const ended = previous?.transaction;
  return ended !== undefined && ended.line !== step.transaction?.line;
}
