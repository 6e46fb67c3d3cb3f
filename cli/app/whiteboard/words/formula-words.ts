import {
  formatQuantity,
  FormulaError,
  parseFormula,
  type Subject,
} from "../../../../graders/designs/index.ts";

const NAME = /[A-Za-z]\w*/g;

/** A formula of the task, with values for its assumptions and labels for its estimates. Undefined for any other code. */
export function formulaWords(subject: Subject, code: string): string | undefined {
  if (!isFormula(subject, code)) return undefined;
  const { system, amounts } = subject;
  const wordsFor = (name: string): string => {
    const [estimate, assumption] = [system.estimates[name], system.assumptions[name]];
    if (estimate?.label !== undefined) return `“${estimate.label}”`;
    return assumption?.kind === undefined
      ? name
      : formatQuantity(amounts(name).value, assumption.kind);
  };
  return code.replaceAll(" * ", " × ").replaceAll(" / ", " ÷ ").replace(NAME, wordsFor);
}

/** A request's rate follows from an estimate, whose value is the candidate's to find. This says how. */
export function rateWords({ system, task, amounts }: Subject, code: string): string | undefined {
  if (/[+-]/.test(code) || !Object.values(task.requests).some(({ rate }) => rate === code))
    return undefined;
  const [id = "", ...others] = parseFormula(code).names.filter((it) => it in system.estimates);
  const { label, kind } = system.estimates[id] ?? {};
  if (label === undefined || others.length > 0) return undefined;
  const estimate = `the ${label.replace(/^[A-Z](?=[a-z])/, (it) => it.toLowerCase())}, which you estimate under Sheet`;
  if (code === `${id} / day`) return `${estimate}, spread over a day`;
  if (kind !== "rate") return undefined;
  const times = amounts(code).value / amounts(id).value;
  if (times === 1) return estimate;
  return times < 1
    ? `${Number((100 * times).toPrecision(2))}% of ${estimate}`
    : `${formatQuantity(times, "count")} times ${estimate}`;
}

/** An ID may also be the name of a table, a request or a step, so the whole code has to be a formula over the task's figures. */
function isFormula({ system, task, amounts }: Subject, code: string): boolean {
  if ([task.data, task.requests, task.work].some((it) => Object.hasOwn(it, code))) return false;
  try {
    amounts(code);
    return parseFormula(code).names.some(
      (name) => name in system.estimates || name in system.assumptions,
    );
  } catch (error) {
    if (error instanceof FormulaError) return false;
    throw error;
  }
}
