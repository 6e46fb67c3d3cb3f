import { type Calculation, calculate } from "../calculate/calculation.ts";
import type { Worksheet } from "../document/parse-worksheet.ts";
import { planFor } from "./plan-for.ts";
import type { Subject } from "./subject.ts";

const latest = new WeakMap<Worksheet, { subject: Subject; calculation: Calculation }>();

/** The loads, sizes and costs of a sheet's design. The grade and the board share one calculation. */
export function calculateSheet(subject: Subject, sheet: Worksheet): Calculation {
  const known = latest.get(sheet);
  if (known?.subject === subject) return known.calculation;
  const calculation = calculate(planFor(subject, sheet));
  latest.set(sheet, { subject, calculation });
  return calculation;
}
