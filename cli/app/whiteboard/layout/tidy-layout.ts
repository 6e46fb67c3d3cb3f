import {
  type Board,
  memoized,
  plainArrowsOf,
  type Positions,
  TYPED,
} from "../../../../graders/designs/index.ts";
import { countCrossings } from "./arrows/crossings.ts";
import type { Size } from "./area.ts";
import { contentsOf, graphOf } from "./board-links.ts";
import { type BoxContents, boxAt, type PlacedBox } from "./box-size.ts";
import { type Graph, layOut } from "./lay-out.ts";
import type { Link } from "./link.ts";
import { READABLE_ZOOM, roomFor, viewOf } from "./room.ts";

/** What the board has free on a 1440x900 screen. Places are saved, so they cannot depend on the real screen. */
export const LAPTOP_CANVAS: Size = { width: 1400, height: 680 };
/** A larger board takes too long to lay out more than once. */
export const MAX_UNTANGLED_BOXES = 24;

/** Each attempt accepts longer arrows to avoid a crossing. */
const CROSSING_WEIGHTS = [1, 3, 4];
/** Small gaps keep the board readable beside Review's column. */
const MAX_GAP = { x: 68, y: 60 };
/** Text that is too small to read is as bad as this many crossings. */
const SMALL_TEXT_CROSSINGS = 5;
const MAX_LAYOUTS = 50;

/** All that the tidy layout of a board depends on, as JSON. */
export function tidyInputOf(board: Board): string {
  const contents = contentsOf(board, TYPED);
  return JSON.stringify([graphOf(board, contents), contents, plainArrowsOf(board)]);
}

/** The least cluttered of a few layouts. Only the routed arrows show how many really cross. */
export const tidyLayout: (input: string) => Positions = memoized((input) => {
  const [graph, contents, arrows] = JSON.parse(input) as [Graph, BoxContents[], Link[]];
  let best = { positions: new Map() as Positions, clutter: Infinity };
  for (const crossingWeight of CROSSING_WEIGHTS) {
    const positions = layOut([graph], LAPTOP_CANVAS, { crossingWeight, maxGap: MAX_GAP });
    if (contents.length > MAX_UNTANGLED_BOXES) return positions;
    const boxes = contents.map((box) => boxAt(box, positions.get(box.name)));
    const clutter = clutterOf(boxes, arrows);
    if (clutter < best.clutter) best = { positions, clutter };
    if (clutter === 0) break;
  }
  return best.positions;
}, MAX_LAYOUTS);

/** How hard a board is to read, in crossings. */
export function clutterOf(boxes: readonly PlacedBox[], arrows: readonly Link[]): number {
  const isSmall = viewOf(roomFor(boxes), LAPTOP_CANVAS).zoom < READABLE_ZOOM;
  return countCrossings(boxes, arrows) + (isSmall ? SMALL_TEXT_CROSSINGS : 0);
}
