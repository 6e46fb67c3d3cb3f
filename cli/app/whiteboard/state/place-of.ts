import { readParts } from "../text/read-parts.ts";
import { type Board, diagramAt } from "../../../../graders/designs/edit/read-board.ts";
import type { UiState } from "./whiteboard.ts";

/** Where the page shows a line of the sheet. */
export function placeOf(text: string, board: Board, line: number): Partial<UiState> {
  const diagram = diagramAt(board, line);
  if (diagram !== undefined) {
    const step = diagram.steps.findIndex((it) => it.line === line);
    const place = { diagram: diagram.id, step: step < 0 ? undefined : step, caller: undefined };
    return {
      ...place,
      view: "board",
      box: undefined,
      tab: "requests",
      isTracing: diagram.steps.length === 0,
    };
  }
  const box = board.boxes.find((it) => it.line === line);
  if (box !== undefined) return { view: "board", tab: "box", box: box.name, isTracing: false };
  const isQuestion = readParts(text).findLast((it) => it.line <= line)?.section === "questions";
  return isQuestion ? { tab: "questions", isTracing: false } : { view: "sheet", goal: line };
}
