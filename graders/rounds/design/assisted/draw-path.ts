import { addJob, setDiagramText } from "../../../designs/sheet/edit/edit-steps.ts";
import { type Diagram, readBoard } from "../../../designs/sheet/edit/read-board.ts";
import { validLines } from "../../../designs/sheet/edit/valid-lines.ts";
import { stepMessage } from "../../../designs/sheet/edit/step-message.ts";
import { splitLabel } from "../../../designs/sheet/reader/split-label.ts";
import { readColumnValues, UNKNOWN_VALUE } from "../../../designs/task/column-values.ts";
import type { DictatedPath } from "./dictation.ts";
import { diagramOf, keepAttributes } from "./keep-answers.ts";
import { refusal } from "./refusal.ts";

/** The sheet with new steps for a request or a job, and the attributes whose step is gone. @throws KataError `tool-refused` */
export function drawPath(sheet: string, path: DictatedPath): ReturnType<typeof keepAttributes> {
  const { request, steps, attributes = [], dropAttributes = [] } = path;
  const { diagrams } = readBoard(sheet);
  const newJob = `job ${diagrams.filter(({ isJob }) => isJob).length + 1}`;
  const roomy = request === newJob ? addJob(sheet) : sheet;
  const before = diagramOf(roomy, request);
  if (before === undefined)
    throw refusal(
      `there is no request "${request}"`,
      `Use one of: ${[...diagrams.map(({ id }) => id), newJob].join(", ")}.`,
    );
  const [fence, ...others] = before.fences;
  if (fence === undefined || others.length > 0)
    throw refusal(
      `the worksheet does not have exactly one diagram for ${request}`,
      "Ask the candidate to leave one mermaid block under its heading.",
    );
  const lines = steps
    .flatMap((step) => step.split(/[\r\n]+/))
    .filter((line) => line.trim() !== "sequenceDiagram");
  const drawn = setDiagramText(
    roomy,
    fence,
    ["sequenceDiagram", ...validLines(lines)].join("\n  "),
  );
  const quoted = attributes.flatMap(({ attribute }) => attribute.split(/, */));
  const known = attributesIn(before);
  const unquoted = [...attributesIn(diagramOf(drawn, request))]
    .filter(([place, attribute]) => !known.has(place) && !quoted.includes(attribute))
    .map(([, attribute]) => attribute);
  if (unquoted.length > 0)
    throw refusal(
      `${request} gains ${[...new Set(unquoted)].join(" and ")} without a quote`,
      "If the candidate stated it for that step, quote their words under `attributes`. Otherwise leave it out: kata asks if it matters.",
    );
  return keepAttributes(
    roomy,
    drawn,
    request,
    dropAttributes.map((it) => it.replace(/=.*/, "")),
  );
}

/** Each `name=value`, by its place: the box, the operation, and how often the same came before. */
function attributesIn(diagram: Diagram | undefined): Map<string, string> {
  const all = (diagram?.steps ?? []).flatMap((step) =>
    stepMessage(step).parts.flatMap(({ words, pairs = [] }) =>
      pairs
        .filter(([name, value]) => needsQuote(name, value, step.text))
        .map((pair) => ({ attribute: pair.join("="), key: [step.to, words, ...pair].join() })),
    ),
  );
  return new Map(
    all.map(({ attribute, key }, at) => [
      `${key} ${all.slice(0, at).filter((it) => it.key === key).length}`,
      attribute,
    ]),
  );
}

/** The verb `insert` and the columns in `WHERE id = ?` are the step itself, which the path's quote covers. */
function needsQuote(name: string, value: string, label: string): boolean {
  const { statements } = splitLabel(label);
  if (statements.some(({ pairs }) => new Map(pairs).has(name))) return true;
  if (name === "mode") return statements.some(({ words }) => /\bas an? /.test(words));
  if (name !== "set" && name !== "where") return true;
  return readColumnValues(value).some((it) => it.value !== UNKNOWN_VALUE);
}
