import { overlaps, segmentsOf } from "../area.ts";
import type { PlacedBox } from "../box-size.ts";
import type { Link } from "../link.ts";
import { roomFor } from "../room.ts";
import { drawArrows } from "./draw-arrows.ts";

/** The number of points at which the routed arrows cross. A line that two opposite arrows share counts once. */
export function countCrossings(boxes: readonly PlacedBox[], links: readonly Link[]): number {
  const arrows = links.map((link) => ({ ...link, lines: [], isFaint: false, sharesLine: true }));
  const drawing = drawArrows({ boxes, arrows, room: roomFor(boxes) });
  const segments = [...drawing.values()].flatMap(({ route }) => segmentsOf(route));
  const verticals = segments.filter(({ width }) => width === 0);
  const points = new Set<string>();
  for (const horizontal of segments.filter(({ height }) => height === 0))
    for (const vertical of verticals)
      if (overlaps(horizontal, vertical)) points.add(`${vertical.x} ${horizontal.y}`);
  return points.size;
}
