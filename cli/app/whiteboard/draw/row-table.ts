import {
  findTable,
  type PlacedTable,
  type Row,
  tablesIn,
  calculateSheet,
  ownNameOf,
  readSheet,
  type StoredData,
  storedIn,
} from "../../../../graders/designs/index.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

/** The table for a data row: the table of the same name, or else the table that the grader matched to it. */
export function tableOf(whiteboard: Whiteboard, { box, name }: Row): PlacedTable | undefined {
  const { sheet, board } = whiteboard;
  const tables = tablesIn(sheet.text);
  const named = findTable(sheet.text, name);
  const isTraced = board.diagrams.some(({ steps }) => steps.some(({ to }) => to === box));
  if (named !== undefined || tables.length === 0 || !isTraced) return named;
  const [stored] = storedData(whiteboard, box).find(({ data }) => data === name)?.tables ?? [];
  return tables.find(({ line }) => line === stored?.place.line);
}

/** The data in a box, with its tables. This reveals no grade, so mock interviews show it too. */
function storedData({ subject, sheet }: Whiteboard, box: string): StoredData[] {
  if (subject === undefined) return [];
  const { blueprint } = calculateSheet(subject, readSheet(sheet.text).worksheet);
  return storedIn(blueprint, box).map(({ data, tables }) => ({
    data: ownNameOf(blueprint, data, { box }) ?? data,
    tables,
  }));
}
