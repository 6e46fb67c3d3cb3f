import {
  type Board,
  memoized,
  type Point,
  type Positions,
  readBoard,
  readPositions,
  writePositions,
} from "../../../../graders/designs/index.ts";
import type { Size } from "./area.ts";
import { graphOf } from "./board-links.ts";
import { MAX_DRAWER_LINES } from "./box-size.ts";
import { freePlace } from "./free-place.ts";
import { type Graph, layOut } from "./lay-out.ts";

type Change = (text: string) => string;

/** The least that the board gets of a 1440x900 screen. Places are saved, so they cannot depend on the real screen. */
export const LAPTOP_CANVAS: Size = { width: 860, height: 640 };

const MAX_LAYOUTS = 50;
const tidyLayout = memoized(
  (graph) => layOut([JSON.parse(graph) as Graph], LAPTOP_CANVAS),
  MAX_LAYOUTS,
);

/** Boxes are where the sheet says, or in a free place. A sheet that places none is laid out by its arrows. */
export function layoutOf(board: Board, pinned: Positions): Positions {
  const positions = new Map(
    [...pinned].filter(([name]) => board.boxes.some((it) => it.name === name)),
  );
  if (positions.size === 0) return tidyLayout(tidyGraphOf(board));
  for (const { name, kind } of board.boxes)
    if (!positions.has(name)) positions.set(name, freePlace(kind, positions));
  return positions;
}

/** Makes a change of boxes or arrows write down where every box is, so that none moves. */
export function keepingPlaces(change: Change): Change {
  return (text) => {
    const changed = change(text);
    const after = readBoard(changed);
    if (tidyGraphOf(readBoard(text)) === tidyGraphOf(after)) return changed;
    return writePositions(changed, layoutOf(after, positionsIn(text)));
  };
}

/** Moves one box, and pins all the others, which would otherwise rearrange themselves around it. */
export function placeBox(text: string, name: string, move: (corner: Point) => Point): string {
  const positions = positionsIn(text);
  const corner = positions.get(name);
  return corner ? writePositions(text, new Map(positions).set(name, move(corner))) : text;
}

/** Where the board shows each box of this sheet. */
export function positionsIn(text: string): Positions {
  return layoutOf(readBoard(text), readPositions(text));
}

/** A database is given room for the longest list of tables. */
function tidyGraphOf(board: Board): string {
  return JSON.stringify(
    graphOf(board, ({ kind }) => (kind === "sql" || kind === "kv" ? MAX_DRAWER_LINES : 0)),
  );
}
