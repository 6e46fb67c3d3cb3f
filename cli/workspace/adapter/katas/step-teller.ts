import type { GradeProgress } from "../../../../graders/katas/index.ts";
import { unwrittenMethod } from "../../../../graders/model/index.ts";
import { propertyTitle } from "../../../ui/report/check-words.ts";
import type { GradeStep } from "../../api/katas.ts";

/** Turns the progress of one grade into steps, including the first failure of the kata's idea. */
export function stepTeller(tell: (step: GradeStep) => void): (progress: GradeProgress) => void {
  let [isPolish, hasFailed] = [false, false];
  let title = "";
  return (progress) => {
    if (progress.kind === "phase" && progress.phase === "budgets")
      tell({ kind: "properties", report: progress.report });
    if (progress.kind === "budget") tell(progress);
    if (progress.kind === "started") {
      isPolish = progress.property.polish === true;
      title = propertyTitle(progress.property);
      tell({ kind: "property", id: progress.property.id, title });
    }
    if (progress.kind !== "outcome" || isPolish || hasFailed) return;
    const { id, failure } = progress.record;
    if (failure === undefined || unwrittenMethod(failure) !== undefined) return;
    hasFailed = true;
    tell({ kind: "failure", id, title, failure });
  };
}
