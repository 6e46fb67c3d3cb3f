import type { Point } from "../../../../graders/designs/index.ts";
import { BOX } from "./lay-out.ts";

interface Label {
  /** Where its center may be, best first. */
  readonly spots: readonly Point[];
  readonly lines: readonly string[];
}

/** Around its center. */
interface Area extends Point {
  readonly width: number;
  readonly height: number;
}

/** Roughly what the style sheet makes of a line. */
const LINE = { height: 22, frame: 62, letter: 7, maxWidth: 220 };
/** After the first, a label also makes way for those that come after it. */
const PASSES = 3;

/** For each label, the spot at which it covers least of the boxes and the other labels. */
export function placeLabels(
  labels: readonly Label[],
  boxes: readonly Point[],
): (Point | undefined)[] {
  const fixed = boxes.map(({ x, y }): Area => ({
    x: x + BOX.width / 2,
    y: y + BOX.height / 2,
    width: BOX.width,
    height: BOX.height,
  }));
  const placed = new Map<Label, Area>();
  for (let pass = 0; pass < PASSES; pass += 1) {
    for (const label of labels.filter(({ lines }) => lines.length > 0)) {
      placed.delete(label);
      const best = leastCovering(areasOf(label), [...fixed, ...placed.values()]);
      if (best !== undefined) placed.set(label, best);
    }
  }
  return labels.map((label) => placed.get(label));
}

function leastCovering(areas: readonly Area[], taken: readonly Area[]): Area | undefined {
  let best: { area: Area; covered: number } | undefined;
  for (const area of areas) {
    const covered = taken.reduce((sum, it) => sum + overlapOf(area, it), 0);
    if (covered === 0) return area;
    if (best === undefined || covered < best.covered) best = { area, covered };
  }
  return best?.area;
}

function areasOf({ spots, lines }: Label): Area[] {
  const letters = Math.max(...lines.map(({ length }) => length));
  const width = Math.min(LINE.maxWidth, LINE.frame + LINE.letter * letters);
  // Pushed aside by a third, it still lies on its arrow.
  return [0, -width / 3, width / 3].flatMap((shift) =>
    spots.map(({ x, y }) => ({ x: x + shift, y, width, height: LINE.height * lines.length })),
  );
}

function overlapOf(a: Area, b: Area): number {
  const width = (a.width + b.width) / 2 - Math.abs(a.x - b.x);
  const height = (a.height + b.height) / 2 - Math.abs(a.y - b.y);
  return Math.max(0, width) * Math.max(0, height);
}
