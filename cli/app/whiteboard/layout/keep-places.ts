import {
  type Board,
  memoized,
  type Point,
  type Positions,
  readBoard,
  readPositions,
  writePositions,
} from "../../../../graders/designs/index.ts";
import { arrowsOf, layoutLinks } from "./board-links.ts";
import { freePlace } from "./free-place.ts";
import { type Layout, type Link, layOut, routed } from "./lay-out.ts";

type Change = (text: string) => string;

// An edit that moves nothing gets the same layout object, so its arrows are not shaped again.
const MAX_LAYOUTS = 50;
const tidyLayout = memoized(
  (graph) => layOut(...(JSON.parse(graph) as [string[], Link[]])),
  MAX_LAYOUTS,
);
const pinnedLayout = memoized((graph) => {
  const [corners, links] = JSON.parse(graph) as [[string, Point][], Link[]];
  return routed(new Map(corners), links);
}, MAX_LAYOUTS);

/** Boxes are where the sheet says, or in a free place. A sheet that places none is laid out by its arrows. */
export function layoutOf(board: Board, pinned: Positions): Layout {
  const positions = new Map(
    [...pinned].filter(([name]) => board.boxes.some((it) => it.name === name)),
  );
  if (positions.size === 0) return tidyLayout(graphOf(board));
  for (const { name, kind } of board.boxes)
    if (!positions.has(name)) positions.set(name, freePlace(kind, positions));
  return pinnedLayout(JSON.stringify([[...positions], arrowsOf(board)]));
}

/** Makes a change of boxes or arrows write down where every box is, so that none moves. */
export function keepingPlaces(change: Change): Change {
  return (text) => {
    const changed = change(text);
    const after = readBoard(changed);
    if (graphOf(readBoard(text)) === graphOf(after)) return changed;
    return writePositions(changed, layoutOf(after, positionsIn(text)).positions);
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
  return layoutOf(readBoard(text), readPositions(text)).positions;
}

/** All that a tidy layout depends on. */
function graphOf(board: Board): string {
  const names = [...new Set(board.boxes.map(({ name }) => name))];
  return JSON.stringify([names, layoutLinks(board.boxes, arrowsOf(board))]);
}
