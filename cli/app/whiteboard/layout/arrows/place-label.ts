import type { Point } from "../../../../../graders/designs/index.ts";
import { type Area, contains, grown, overlaps, segmentsOf } from "../area.ts";
import type { LabelForm } from "./label-forms.ts";

export type PlacedLabel = LabelForm & Point;

const STEP = 4;
const MAX_STEPS = 100;
/** Minimum distance between a label's side and the arrow that runs through the label. */
const MIN_INSET = 9;
const HEAD_RADIUS = 12;
/** Penalty for placing a label on a bend, where it would hide the turn. */
const CORNER_COST = 60;

/** Places the first form that fits on the arrow, as close as possible to the middle of a long segment. */
export function placeLabel(
  forms: readonly LabelForm[],
  points: readonly Point[],
  obstacles: readonly Area[],
  room: Area,
): PlacedLabel | undefined {
  const tip = points.at(-1);
  if (tip === undefined) return undefined;
  const taken = [...obstacles, grown({ ...tip, width: 0, height: 0 }, HEAD_RADIUS)];
  for (const form of forms) {
    let best: { area: Area; cost: number } | undefined;
    for (const candidate of candidatesFor(form, points)) {
      const { area, cost } = candidate;
      if (
        cost < (best?.cost ?? Infinity) &&
        contains(room, area) &&
        !taken.some((it) => overlaps(it, area))
      )
        best = candidate;
    }
    if (best !== undefined) return { ...form, ...best.area };
  }
  return undefined;
}

/** Candidate label positions along each segment, with costs. On vertical segments, they also shift sideways. */
function candidatesFor(
  { width, height }: LabelForm,
  points: readonly Point[],
): { area: Area; cost: number }[] {
  const segments = segmentsOf(points);
  const longest = Math.max(...segments.map((it) => it.width + it.height));
  const slack = width / 2 - MIN_INSET;
  const candidates: { area: Area; cost: number }[] = [];
  for (const segment of segments) {
    const length = segment.width + segment.height;
    const isVertical = segment.height > 0;
    const shifts = isVertical ? [0, -0.33, 0.33, -0.66, 0.66, -1, 1].map((it) => it * slack) : [0];
    const steps = 2 * Math.min(MAX_STEPS, Math.ceil(length / STEP / 2));
    for (let step = 0; step <= steps; step += 1) {
      const part = step / steps;
      const offCenter = Math.abs(part - 0.5) * length;
      const isOnCorner = offCenter + (isVertical ? height : width) / 2 > length / 2;
      const cost = offCenter / 2 + (longest - length) / 8 + (isOnCorner ? CORNER_COST : 0);
      for (const shift of shifts) {
        const x = Math.round(segment.x + part * segment.width + shift - width / 2);
        const y = Math.round(segment.y + part * segment.height - height / 2);
        candidates.push({ area: { x, y, width, height }, cost: cost + Math.abs(shift) });
      }
    }
  }
  return candidates;
}
