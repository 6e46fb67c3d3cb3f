import type { Subject } from "../../../../graders/designs/judge/subject.ts";
import { formatQuantity } from "../../../../graders/designs/quantity/format-quantity.ts";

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

/** A request's rate follows from an estimate, whose value is the candidate's to find. This says how. */
export function withRateInWords({ system, amounts }: Subject, prose: string): string {
  return prose.replace(/Average rate: `([^`+-]+)`/g, (whole, formula: string) => {
    const [id = "", ...others] = formula.match(NAME)?.filter((it) => it in system.estimates) ?? [];
    const { label, kind } = system.estimates[id] ?? {};
    if (label === undefined || others.length > 0) return whole;
    const estimate = `the ${label.replace(/^[A-Z](?=[a-z])/, (it) => it.toLowerCase())}, which you estimate under Sheet`;
    if (formula === `${id} / day`) return `Its average rate follows from ${estimate}`;
    if (kind !== "rate") return whole;
    const times = amounts(formula).value / amounts(id).value;
    const multiple =
      times < 1
        ? `${Number((100 * times).toPrecision(2))}% of `
        : `${formatQuantity(times, "count")} times `;
    return `Its average rate is ${times === 1 ? "" : multiple}${estimate}`;
  });
}
