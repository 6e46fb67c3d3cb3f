import type { Point } from "../../../../graders/designs/index.ts";
import type { PlacedBox } from "../layout/box-size.ts";
import { outlineOf } from "../layout/shapes.ts";

/** Extends both ends of a route from the boxes' bounding rectangles to their actual outlines. */
export function meetOutlines(route: readonly Point[], from: PlacedBox, to: PlacedBox): Point[] {
  const [first, second] = route;
  const [last, previous] = route.toReversed();
  if (!first || !second || !last || !previous) return [...route];
  return [meet(first, second, from), ...route.slice(1, -1), meet(last, previous, to)];
}

function meet(end: Point, outside: Point, box: PlacedBox): Point {
  const [along, across] = end.y === outside.y ? (["x", "y"] as const) : (["y", "x"] as const);
  // Do not extend a vertical arrow through the name below a phone shape, or the pins of a chip shape.
  const isUpright = along === "y";
  if (isUpright && (box.shape === "chip" || (box.shape === "phone" && end.y > box.y))) return end;
  const line = end[across] - box[across];
  const corners = outlineOf(box);
  let nearest: number | undefined;
  for (const [at, a] of corners.entries()) {
    const b = corners.at(at - 1) ?? a;
    const part = (line - a[across]) / (b[across] - a[across]);
    if (!(part >= 0 && part <= 1)) continue;
    const depth = box[along] + a[along] + part * (b[along] - a[along]) - end[along];
    if (Math.abs(depth) < Math.abs(nearest ?? Infinity)) nearest = depth;
  }
  return { ...end, [along]: end[along] + Math.round(nearest ?? 0) };
}
