import { type Hop, stepOf } from "../../design/design.ts";
import { asDrawn, stepText } from "../../text/phrases.ts";

/** The step that a finding says is left undone, or is taken at the wrong time. */
export interface ReportedStep {
  /** The step's name in the task, where a delete is called a write. */
  readonly step: string;
  readonly isDelete?: true;
}

export function reportedStep(hop: Hop): ReportedStep {
  return { step: stepOf(hop), ...(hop.isDelete === true && { isDelete: true }) };
}

/** The step in a sentence, with the verb that its author has used. */
export function stepPhrase({ step, isDelete }: ReportedStep): string {
  return stepText(asDrawn(step, isDelete));
}
