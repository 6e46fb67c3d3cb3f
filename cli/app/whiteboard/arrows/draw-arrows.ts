import type { Point } from "../../../../graders/designs/index.ts";
import { type Area, grown, overlaps, segmentsOf } from "../layout/area.ts";
import { type Link, linkKey } from "../layout/link.ts";
import { type LabelLine, badgeForms, wordedForms } from "./label-forms.ts";
import { CLEARANCE, Lanes } from "./lanes.ts";
import { type PlacedLabel, placeLabel } from "./place-label.ts";
import { routeArrow } from "./route-arrow.ts";

/** What is to be drawn. */
export interface Scene {
  /** Each box with its drawer, by name. */
  readonly boxes: readonly (Area & { readonly name: string })[];
  readonly arrows: readonly SceneArrow[];
  readonly room: Area;
}

export interface SceneArrow extends Link {
  readonly lines: readonly LabelLine[];
  /** A faint arrow is no part of the shown request. It makes way for the others and their labels. */
  readonly isFaint: boolean;
}

export interface DrawnArrow {
  readonly points: readonly Point[];
  readonly label?: PlacedLabel | undefined;
}

/** By `linkKey`. */
export type Drawing = ReadonlyMap<string, DrawnArrow>;

/** Any more arrows are straight lines. */
const MAX_ROUTED = 120;
/** A route without room for its badge is given up for another. */
const MAX_TRIES = 5;
/** Words keep more distance than a badge, which has to fit. */
const GAP = { badge: 2, words: 6 };

/**
 * Routes the arrows one by one, shortest first. Each gets its badge at once, which later arrows go around.
 * Then the badges grow into words wherever there is room.
 * @param before the drawing before a drag began. Only the arrows that the drag disturbs are routed again.
 */
export function drawArrows(scene: Scene, before: Drawing = new Map()): Drawing {
  const { boxes, room } = scene;
  const lanes = new Lanes(boxes, room);
  const drawn = new Map<string, DrawnArrow>();
  const arrows = scene.arrows
    .flatMap((arrow) => {
      const [start, end] = [arrow.from, arrow.to].map((name) =>
        boxes.find((it) => it.name === name),
      );
      if (start === undefined || end === undefined) return [];
      const key = linkKey(arrow);
      const old = before.get(key)?.points;
      const kept = old && stillHolds(old, start, end, boxes) ? old : undefined;
      // A loop comes last, since any free corner will do for it.
      const length = start === end ? Infinity : Math.hypot(start.x - end.x, start.y - end.y);
      return { ...arrow, key, start, end, kept, length };
    })
    .toSorted((a, b) => a.length - b.length);
  for (const { kept = [] } of arrows) lanes.occupy(kept);

  const obstaclesFor = (key: string, gap: number): Area[] => [
    ...boxes.map((it) => grown(it, gap + 2)),
    ...[...drawn].flatMap(([other, { points, label }]) => {
      if (other === key) return [];
      const segments = segmentsOf(points).map((it) => grown(it, gap));
      return label ? [...segments, grown(label, gap)] : segments;
    }),
  ];

  const draw = (arrow: (typeof arrows)[number], triesLeft = MAX_TRIES): void => {
    const { key, start, end, kept, lines } = arrow;
    const route = kept ?? (drawn.size < MAX_ROUTED ? routeArrow(lanes, start, end) : undefined);
    const points = route ?? straightLine(start, end);
    const isNew = route !== undefined && route !== kept;
    const forms = badgeForms(lines);
    const badge =
      forms.length === 0
        ? undefined
        : placeLabel(forms, points, obstaclesFor(key, GAP.badge), room);
    if (forms.length > 0 && badge === undefined && isNew && triesLeft > 1) {
      lanes.discourage(points);
      return draw(arrow, triesLeft - 1);
    }
    // Between boxes that the user has pushed together, a badge has to cover something.
    const label = badge ?? placeLabel(forms, points, [], room);
    drawn.set(key, { points, label });
    if (label) lanes.reserve(label);
    return lanes.occupy(isNew ? points : []);
  };

  const lit = arrows.filter(({ isFaint }) => !isFaint);
  // A loop cannot make way for words, since it has to stay at its box.
  const faintLoops = arrows.filter(({ isFaint, start, end }) => isFaint && start === end);
  for (const arrow of [...lit, ...faintLoops]) draw(arrow);
  for (const { key, lines } of lit.slice(0, MAX_ROUTED).filter((it) => it.lines.length > 0)) {
    const { points = [] } = drawn.get(key) ?? {};
    const label = placeLabel(wordedForms(lines), points, obstaclesFor(key, GAP.words), room);
    if (label === undefined) continue;
    drawn.set(key, { points, label });
    lanes.reserve(label);
  }
  for (const arrow of arrows.filter(({ key }) => !drawn.has(key))) draw(arrow);
  // On a crowded board, a later arrow may have had no way but through a label, which then moves.
  for (const { key, lines } of lit.slice(0, MAX_ROUTED)) {
    const { points = [], label } = drawn.get(key) ?? {};
    const others = [...drawn].flatMap(([other, it]) =>
      other === key ? [] : segmentsOf(it.points),
    );
    if (label === undefined || !others.some((it) => overlaps(it, label))) continue;
    const forms = [...wordedForms(lines), ...badgeForms(lines)];
    const moved = placeLabel(forms, points, obstaclesFor(key, GAP.badge), room);
    drawn.set(key, { points, label: moved ?? label });
  }
  return drawn;
}

/** Whether a route still begins and ends at its boxes, and passes through none. */
function stillHolds(
  points: readonly Point[],
  start: Area,
  end: Area,
  boxes: readonly Area[],
): boolean {
  const touches = (box: Area, point: Point | undefined): boolean =>
    point !== undefined && overlaps(grown(box, 0.5), { ...point, width: 0, height: 0 });
  const isHit = (box: Area): boolean =>
    segmentsOf(points).some((it) =>
      overlaps(grown(box, box === start || box === end ? 0 : CLEARANCE), it),
    );
  return touches(start, points[0]) && touches(end, points.at(-1)) && !boxes.some(isHit);
}

function straightLine(start: Area, end: Area): Point[] {
  return [
    { x: start.x + start.width / 2, y: start.y + start.height },
    { x: end.x + end.width / 2, y: end.y },
  ];
}
