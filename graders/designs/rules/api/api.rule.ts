import { readApi } from "../../sheet/api/read-api.ts";
import { diagnosticOf } from "../../text/diagnostic.ts";
import { askWith } from "../ask.ts";
import type { Check, Fault } from "../check.ts";
import type { Rule, Submission } from "../rule.ts";
import { CALLER_MESSAGES } from "./check-caller.ts";
import { FIELD_MESSAGES } from "./check-fields.ts";
import { INPUT_MESSAGES } from "./check-inputs.ts";
import { REPEAT_MESSAGES } from "./check-repeats.ts";
import { STATUS_MESSAGES } from "./check-status.ts";
import { NAME_MATCH_MESSAGES } from "./grade-by-names.ts";
import { API_NOTE_MESSAGES } from "./lint-operations.ts";
import { OPERATION_MESSAGES, reviewApi } from "./review-api.ts";

const MESSAGES = {
  ...OPERATION_MESSAGES,
  ...FIELD_MESSAGES,
  ...STATUS_MESSAGES,
  ...CALLER_MESSAGES,
  ...INPUT_MESSAGES,
  ...REPEAT_MESSAGES,
  ...NAME_MATCH_MESSAGES,
  ...API_NOTE_MESSAGES,
};

export const API_RULE: Rule<typeof MESSAGES> = {
  title: "The API serves the requests",
  since: 2,
  stage: "sheet",
  check: checkApi,
  messages: MESSAGES,
  checks: {
    api: {
      tests: "This operation of your definition is in the API, and is sound.",
      isPerItem: true,
    },
  },
};

/** Each operation that an interviewer would refuse, or ask about, prevents a pass. */
function checkApi({ system, sheet, calculation }: Submission): Check[] {
  const api = readApi(system, sheet, calculation.blueprint.edition);
  const { isBlank, line: firstLine, operations } = reviewApi(api);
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
