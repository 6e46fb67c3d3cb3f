import { withinBudget } from "../../calculate/budget.ts";
import { calculate, type Calculation } from "../../calculate/calculation.ts";
import type { Worksheet } from "../../sheet/document/parse-worksheet.ts";
import { blueprintFor } from "./blueprint-for.ts";
import { calculateOurs } from "./our-design.ts";
import type { Subject } from "./subject.ts";

const known = new WeakMap<Worksheet, WeakMap<Subject, Calculation>>();

/** The loads, sizes and costs of a sheet's design. The grade and the board share one calculation. */
export function calculateSheet(subject: Subject, sheet: Worksheet): Calculation {
  const bySubject = known.get(sheet) ?? new WeakMap<Subject, Calculation>();
  const calculation =
    bySubject.get(subject) ??
    withinBudget(calculate(blueprintFor(subject, sheet)), () => calculateOurs(subject));
  known.set(sheet, bySubject.set(subject, calculation));
  return calculation;
}
