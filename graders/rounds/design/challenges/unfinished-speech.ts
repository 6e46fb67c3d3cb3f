import { lackText } from "../../../designs/review/agenda/ask-on-board.ts";
import { parseWorksheet } from "../../../designs/sheet/document/parse-worksheet.ts";
import { readBoard } from "../../../designs/sheet/edit/read-board.ts";
import { sentences } from "../probes/spoken-words.ts";
import { definitionOf, type OpenEntry } from "./open-entry.ts";

/** What the challenge's optional requests lack, if the candidate has begun them. A grade ignores such a request. */
export function unfinishedSpeech({ design, entry }: OpenEntry): string {
  const { subject, text, blueprint } = design;
  const begun = readBoard(text).diagrams.filter(
    ({ id, steps }) =>
      steps.length > 0 &&
      blueprint.sketched.includes(id) &&
      definitionOf(design, entry)?.requests.includes(id) === true,
  );
  if (begun.length === 0) return "";
  const { format, task } = subject;
  const whole = new format.Blueprint(subject, format.read(subject, parseWorksheet(text)), []);
  const lacks = begun.map(({ id }) => {
    const [step] = whole.route(id)?.missingSteps ?? [];
    const request = `I cannot follow “${task.requests[id]?.label ?? id}” to its end.`;
    return sentences(request, step && lackText(task, step));
  });
  return lacks.join(" ");
}
