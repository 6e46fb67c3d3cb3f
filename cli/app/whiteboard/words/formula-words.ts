import {
  formatQuantity,
  FormulaError,
  parseFormula,
  type Subject,
} from "../../../../graders/designs/index.ts";

const NAME = /[A-Za-z]\w*/g;

/**
 * A formula in words, with values for its assumptions and labels for its estimates. Undefined for other code.
 * @param estimateWords what to show instead of a label, by the estimate's ID
 */
export function formulaWords(
  subject: Subject,
  code: string,
  estimateWords?: ReadonlyMap<string, string>,
): string | undefined {
  if (!isFormula(subject, code)) return undefined;
  const { system, amounts } = subject;
  const wordsFor = (name: string): string => {
    const [estimate, assumption] = [system.estimates[name], system.assumptions[name]];
    if (estimate?.label !== undefined) return estimateWords?.get(name) ?? `“${estimate.label}”`;
    return assumption?.kind === undefined
      ? name
      : formatQuantity(amounts(name).value, assumption.kind);
  };
  return code.replaceAll(" * ", " × ").replaceAll(" / ", " ÷ ").replace(NAME, wordsFor);
}

/** Whether code is a formula that uses an estimate or an assumption, and not the ID of data, a request or work. */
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
