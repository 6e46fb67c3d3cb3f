import {
  findTable,
  type PlacedTable,
  type Row,
  tablesIn,
  calculateSheet,
  ownNameOf,
  readSheet,
  storedIn,
} from "../../../../graders/designs/index.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

/** The table for a data row: the table of the same name, or else the table that the grader matched to it. */
export function tableOf(
  { sheet, board, subject }: Whiteboard,
  { box, name }: Row,
): PlacedTable | undefined {
  const tables = tablesIn(sheet.text);
  const named = findTable(sheet.text, name);
  const isTraced = board.diagrams.some(({ steps }) => steps.some(({ to }) => to === box));
  if (named !== undefined || tables.length === 0 || !isTraced || !subject) return named;
  const { blueprint } = calculateSheet(subject, readSheet(sheet.text).worksheet);
  const stored = storedIn(blueprint, box).find(
    ({ data }) => (ownNameOf(blueprint, data, { box }) ?? data) === name,
  );
  return tables.find(({ line }) => line === stored?.tables[0]?.place.line);
}
