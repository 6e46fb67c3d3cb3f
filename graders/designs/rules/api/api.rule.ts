import type { Blueprint } from "../../calculate/blueprint.ts";
import { readApi } from "../../sheet/api/read-api.ts";
import type { Worksheet } from "../../sheet/document/parse-worksheet.ts";
import type { System } from "../../task/system.ts";
import { diagnosticOf } from "../../text/diagnostic.ts";
import { askWith, type Check, type Fault } from "../check.ts";
import { reviewApi } from "./review-api.ts";

/** Each operation that an interviewer would refuse, or ask about, prevents a pass. */
export function checkApi(_blueprint: Blueprint, sheet: Worksheet, system: System): Check[] {
  const { isBlank, line: firstLine, operations } = reviewApi(readApi(system, sheet));
  return operations
    .filter(({ objections }) => !isBlank && objections.length > 0)
    .map(({ operation: { id, label }, written, objections }) => {
      const line = written?.line ?? firstLine;
      const faults = objections.map(({ choices, ...objection }): Fault =>
        choices === undefined
          ? { ...diagnosticOf(objection), isGate: true, line }
          : askWith(diagnosticOf(objection), line, choices),
      );
      return { id: `api.${id}`, label, weight: 0, part: "api", faults };
    });
}
