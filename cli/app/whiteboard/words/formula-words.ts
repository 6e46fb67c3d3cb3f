import type { Subject } from "../../../../graders/worksheet/design/subject.ts";
import { formatQuantity } from "../../../../graders/worksheet/quantity/format-quantity.ts";

const NAME = /[A-Za-z]\w*/g;

/** A formula of the task, with values for its assumptions and labels for its estimates. Undefined for any other code. */
export function formulaWords({ system, task, amounts }: Subject, code: string): string | undefined {
  const wordsFor = (name: string): string => {
    const [estimate, assumption] = [system.estimates[name], system.assumptions[name]];
    if (estimate?.label !== undefined) return `“${estimate.label}”`;
    return assumption?.kind === undefined
      ? name
      : formatQuantity(amounts(name).value, assumption.kind);
  };
  const isStep = /^(?:read|write|delete|work) |[:=[]/.test(code);
  const words = code.replaceAll(" * ", " × ").replaceAll(" / ", " ÷ ").replace(NAME, wordsFor);
  return isStep || code in task.data || code.replace(NAME, wordsFor) === code ? undefined : words;
}
