import type { Calculation } from "../../calculate/calculation.ts";
import type { Worksheet } from "../../sheet/document/parse-worksheet.ts";
import { assumeReading } from "./assume-reading.ts";
import { chooseReading } from "./choose-reading.ts";
import type { Subject } from "./subject.ts";

/** The loads, sizes and costs of a sheet's design, with kata's assumptions. The grade and the board share one calculation. */
export function calculateSheet(subject: Subject, sheet: Worksheet): Calculation {
  return assumeReading(subject, chooseReading(subject, sheet, true).sheet).run.calculation;
}
