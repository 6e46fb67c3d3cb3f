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
const MAX_UNTANGLED_BOXES = 24;

/** A board that is readable on this canvas also reads well beside Review's column. */
const SMALL_CANVAS: Size = { width: 1150, height: 600 };
/** Each attempt accepts longer arrows to avoid a crossing. */
const ATTEMPTS = [
  [1, SMALL_CANVAS],
  [3, LAPTOP_CANVAS],
  [4, LAPTOP_CANVAS],
] as const;
/** Just enough for a short label. */
const MAX_GAP = { x: 68, y: 60 };
/** Text that is too small to read is as bad as this many crossings. */
const SMALL_TEXT_CROSSINGS = { everywhere: 5, inReview: 0.5 };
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
  for (const [crossingWeight, canvas] of ATTEMPTS) {
    const positions = layOut([graph], canvas, { crossingWeight, maxGap: MAX_GAP });
    if (contents.length > MAX_UNTANGLED_BOXES) return positions;
    const boxes = contents.map((box) => boxAt(box, positions.get(box.name)));
    const clutter = clutterOf(boxes, arrows);
    if (clutter < best.clutter) best = { positions, clutter };
    if (clutter < 1) break;
  }
  return best.positions;
}, MAX_LAYOUTS);

/** How hard a board is to read, in crossings. */
function clutterOf(boxes: readonly PlacedBox[], arrows: readonly Link[]): number {
  const outgrows = (canvas: Size): boolean => viewOf(roomFor(boxes), canvas).zoom < READABLE_ZOOM;
  const crossings = countCrossings(boxes, arrows);
  if (outgrows(LAPTOP_CANVAS)) return crossings + SMALL_TEXT_CROSSINGS.everywhere;
  return crossings + (outgrows(SMALL_CANVAS) ? SMALL_TEXT_CROSSINGS.inReview : 0);
}
