import type { Design } from "../design/design.ts";
import type { DesignTask } from "../task/design-parts.ts";
import { LETTERS } from "../task/option-letters.ts";
import type { ReadApi } from "./api/read-api.ts";

/** Adds the answers that the API gives to questions without a tick, as `-> 302` does to "301 or 302?". */
export function withImpliedAnswers(
  { questions }: DesignTask,
  { operations }: ReadApi,
  ticked: Design["answers"],
): Design["answers"] {
  const answers = new Map(ticked);
  for (const [id, { options }] of Object.entries(questions)) {
    if (ticked.get(id)?.letters.length) continue;
    for (const { operation, written } of operations) {
      if (written === undefined || written.successes.length === 0) continue;
      const at = options.findIndex(({ saidByStatus }) =>
        written.successes.every((status) => saidByStatus?.[operation.id]?.includes(status)),
      );
      if (at >= 0) answers.set(id, { line: written.line, letters: [LETTERS.charAt(at)] });
    }
  }
  return answers;
}
