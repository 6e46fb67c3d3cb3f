import type { GradeProgress } from "../../../../graders/katas/index.ts";
import { unwrittenMethod } from "../../../ui/grade/failure-facts.ts";
import type { GradeStep } from "../../api/katas.ts";

/** Turns the progress of one grade into steps, including the first failure of the kata's idea. */
export function stepTeller(tell: (step: GradeStep) => void): (progress: GradeProgress) => void {
  let [isPolish, hasFailed] = [false, false];
  return (progress) => {
    if (progress.kind === "budget") tell(progress);
    if (progress.kind === "started") {
      isPolish = progress.property.polish === true;
      tell({ kind: "property", id: progress.property.id });
    }
    if (progress.kind !== "outcome" || isPolish || hasFailed) return;
    const { id, failure } = progress.record;
    if (failure === undefined || unwrittenMethod(failure) !== undefined) return;
    hasFailed = true;
    tell({ kind: "failure", id, failure });
  };
}
