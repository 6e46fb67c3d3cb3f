import { readAssumptions } from "../judge/points/estimates/own-assumptions.ts";
import { calculateOurs } from "../judge/verdict/our-design.ts";
import type { Subject } from "../judge/verdict/subject.ts";
import { setupLinesIn, type Worksheet } from "../syntax/document/parse-worksheet.ts";
import { type FrontMatter, writeFrontMatter } from "../syntax/document/slots.ts";
import { modelAnswer } from "../resolve/model-answer.ts";
import { assumptionValues, type Overrides } from "../problem/assumption-values.ts";
import { boxSection } from "./box-table.ts";

const BASE_UNITS = {
  count: "",
  ratio: "",
  bytes: " B",
  duration: " s",
  rate: "/s",
  bandwidth: " B/s",
} as const;

/** The reference design as a worksheet with the assumptions of another worksheet. */
export function ourSheetLike(
  subject: Subject,
  front: FrontMatter,
  rows: Worksheet["rows"],
): string {
  const { system, task } = subject;
  const set = changedAssumptions(subject, { front, rows });
  const { dataModel, api } = modelAnswer(system);
  return [
    writeFrontMatter({ system: system.slug, set }),
    `## Data model\n\n~~~text\n${dataModel}\n~~~`,
    `## API\n\n~~~text\n${api}\n~~~`,
    `## Boxes\n\n${boxSection(calculateOurs(subject)).join("\n")}`,
    ...setupLinesIn(task.answer),
    ...task.answer
      .split(/^(?=## )/m)
      .filter((section) => /^## (?:Requests|Background jobs|Questions)/.test(section)),
  ].join("\n\n");
}

function changedAssumptions(
  { system }: Subject,
  sheet: Pick<Worksheet, "front" | "rows">,
): Overrides {
  const defaults = assumptionValues(system, {});
  const { values } = readAssumptions(system, sheet);
  return Object.fromEntries(
    Object.entries(system.assumptions).flatMap(([id, { kind }]) => {
      const value = values.get(id)?.value;
      return value === defaults.get(id)?.value ? [] : [[id, `${value}${BASE_UNITS[kind]}`]];
    }),
  );
}
