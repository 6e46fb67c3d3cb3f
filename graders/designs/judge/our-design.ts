import type { DesignTask } from "../definition/design-parts.ts";
import { parseDesignFile } from "../document/parse-worksheet.ts";
import { type Calculation, calculate } from "../calculate/calculation.ts";
import type { Design } from "../graph/design.ts";
import type { Subject } from "./subject.ts";

const read = new WeakMap<DesignTask, Design>();
const calculated = new WeakMap<Subject, Calculation>();

/** The design of the answer sheet. Its file states few sizes, so that it fits any assumptions. */
export function calculateOurs(subject: Subject): Calculation {
  const { task, amounts, format } = subject;
  const design = read.get(task) ?? format.read(subject, parseDesignFile(task.answer));
  read.set(task, design);
  const calculation = calculated.get(subject) ?? calculate(new format.Plan(task, design, amounts));
  calculated.set(subject, calculation);
  return calculation;
}
