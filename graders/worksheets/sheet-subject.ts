import { readAssumptions } from "../designs/review/points/estimates/own-assumptions.ts";
import { subjectFor } from "../designs/review/verdict/subject-for.ts";
import type { Subject } from "../designs/review/verdict/subject.ts";
import type { Worksheet } from "../designs/sheet/document/parse-worksheet.ts";
import type { Overrides } from "../designs/task/assumption-values.ts";
import type { System } from "../designs/task/system.ts";

/**
 * The task under a worksheet's own assumptions.
 * @param set the assumptions that have changed since the worksheet was written
 */
export function sheetSubject(system: System, sheet: Worksheet, set?: Overrides): Subject {
  const { values } = readAssumptions(system, sheet, set);
  return subjectFor(system, system.design, values);
}
