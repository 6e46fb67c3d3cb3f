import { plainArrowsOf, rowsIn } from "./board-contents.ts";
import type { Dialect } from "./dialect.ts";
import { type Board, readBoard } from "./read-board.ts";
import { editSketch, type Row } from "./sketch.ts";

/** Saves to the sketch the arrows and rows that only deleted steps implied, so that they stay on the board. */
export function keepDrawing(before: string, after: string, dialect: Dialect): string {
  const [old, now] = [readBoard(before), readBoard(after)];
  const rowsOf = (board: Board): Row[] =>
    board.boxes.flatMap(({ name: box }) =>
      rowsIn(board, box, dialect).map((name) => ({ box, name })),
    );
  const arrows = lostOf(plainArrowsOf(old), plainArrowsOf(now)).filter((it) => it.from !== it.to);
  const rows = lostOf(rowsOf(old), rowsOf(now));
  if (arrows.length + rows.length === 0) return after;
  // A box's rows are all recorded, so that they keep their order.
  const neighbors = rowsOf(old).filter(({ box }) => rows.some((row) => row.box === box));
  return editSketch(after, (sketch) => ({
    arrows: [...sketch.arrows, ...arrows],
    rows: [...sketch.rows, ...neighbors],
  }));
}

export function lostOf<T>(before: readonly T[], after: readonly T[]): T[] {
  const kept = new Set(after.map((item) => JSON.stringify(item)));
  return before.filter((item) => !kept.has(JSON.stringify(item)));
}
