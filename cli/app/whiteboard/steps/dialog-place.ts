import type { Point } from "../../../../graders/designs/index.ts";
import { type Area, type Size, contains, grown, overlaps } from "../layout/area.ts";

const GAP = 10;

/**
 * The corner of an arrow's menu, which covers no box: beside the arrow's tip if there is room, and
 * otherwise at the foot of the side column.
 */
export function dialogPlace(
  dialog: Size,
  target: Area,
  boxes: readonly Area[],
  canvas: Area,
  screen: Size,
): Point {
  const lowest = Math.max(0, screen.height - dialog.height - GAP);
  const room = { ...screen, x: canvas.x, y: 0, width: canvas.width };
  const beside = [target.x + target.width + GAP, target.x - dialog.width - GAP].flatMap((x) =>
    [target.y, target.y + target.height - dialog.height].map((y) => ({
      ...dialog,
      x,
      y: Math.min(y, lowest),
    })),
  );
  const { x, y } = beside.find(
    (area) => contains(room, area) && !boxes.some((it) => overlaps(grown(it, GAP / 2), area)),
  ) ?? { x: screen.width - dialog.width - GAP / 2, y: lowest };
  return { x, y };
}
