import {
  findTable,
  type PlacedTable,
  type Row,
  tablesIn,
} from "../../../../graders/designs/index.ts";
import { storedData } from "../state/stored-data.ts";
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
