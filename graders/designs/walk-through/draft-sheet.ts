import { tableRow, writeSlot } from "../syntax/document/slots.ts";
import { REGIONAL_BOX_COLUMNS } from "../syntax/drawing/box-columns.ts";
import { headingOf } from "../syntax/drawing/read-boxes.ts";
import { markPartial, skipEstimates } from "../syntax/board/edit-front-matter.ts";
import type { DesignTask } from "../problem/design-parts.ts";
import { indented } from "./apply-diff.ts";
import { boxesIn, type Draft } from "./draft.ts";

const EMPTY_DIAGRAM = "```mermaid\nsequenceDiagram\n```";
const BOX_TABLE = /^\| box \| kind .*\n(?:\|.*\n)*/m;

/** Fills a blank worksheet with a draft and the reference API. The result is an ordinary, editable worksheet. */
export function draftSheet(blank: string, draft: Draft, task: DesignTask, api: string): string {
  const isRequest = (name: string): boolean => Object.hasOwn(task.requests, name);
  const diagrams = [...draft.diagrams];
  const jobs = diagrams.flatMap(([name, steps]) =>
    isRequest(name) ? [] : `### ${name}\n\n${fenced(steps)}`,
  );
  const tables = [...draft.tables.values()].map((it) => `- ${it}`).join("\n");
  const fills: (readonly [heading: string, blank: string, filled: string])[] = [
    ["## Data model", writeSlot("dataModel", ""), writeSlot("dataModel", tables)],
    ["## API", writeSlot("api", ""), writeSlot("api", api)],
    ...diagrams
      .filter(([name]) => isRequest(name))
      .map(([id, steps]) => [`### \`${id}\``, EMPTY_DIAGRAM, fenced(steps)] as const),
    ["## Background jobs", EMPTY_DIAGRAM, jobs.join("\n\n") || EMPTY_DIAGRAM],
    ...[...draft.answers].map(
      ([id, letter]) => [`### \`${id}\``, `- [ ] ${letter}.`, `- [x] ${letter}.`] as const,
    ),
  ];
  const filled = fills.reduce((text, fill) => fillBelow(text, ...fill), blank);
  const policy = draft.policy === undefined ? [] : [`policy: ${draft.policy}`];
  const below = [...policy, ...(draft.setup ?? [])].flatMap((line) => ["", line]);
  return markPartial(skipEstimates(withBoxTable(filled, [...boxRows(draft), ...below])));
}

export function withBoxTable(sheet: string, rows: readonly string[]): string {
  return sheet.replace(BOX_TABLE, () => `${rows.join("\n")}\n`);
}

function boxRows(draft: Draft): string[] {
  const rows = boxesIn(draft).map((name) =>
    REGIONAL_BOX_COLUMNS.map((it) => (it === "box" ? name : (draft.boxes.get(name)?.[it] ?? ""))),
  );
  const head = REGIONAL_BOX_COLUMNS.map(headingOf);
  return [head, head.map(() => "---"), ...rows].map(tableRow);
}

function fenced(steps: readonly string[]): string {
  return ["```mermaid", "sequenceDiagram", ...indented(steps), "```"].join("\n");
}

function fillBelow(text: string, heading: string, blank: string, filled: string): string {
  const start = text.indexOf(`\n${heading}`);
  if (start === -1) return text;
  return text.slice(0, start) + text.slice(start).replace(blank, () => filled);
}
