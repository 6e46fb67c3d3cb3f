import type { Point } from "../../../../../graders/designs/index.ts";
import { type Area, grown, overlaps, segmentsOf } from "../area.ts";
import type { PlacedBox } from "../box-size.ts";
import { type Link, linkKey } from "../link.ts";
import { outlineOf } from "../shapes.ts";
import { type LabelLine, badgeForms, wordedForms } from "./label-forms.ts";
import { CLEARANCE, Lanes } from "./lanes.ts";
import { type PlacedCaption, placeCaption } from "./place-caption.ts";
import { type PlacedLabel, placeLabel } from "./place-label.ts";
import { routeArrow } from "./route-arrow.ts";

/** The geometry that arrow routing takes as input. */
export interface Scene {
  readonly boxes: readonly PlacedBox[];
  readonly arrows: readonly SceneArrow[];
  readonly room: Area;
  /** Sticky notes, which arrows avoid where possible. */
  readonly notes?: readonly Area[];
  /** Whether to route without labels first, so that arrows do not move as tracing adds labels. */
  readonly isSteady?: boolean;
}

export interface SceneArrow extends Link {
  readonly lines: readonly LabelLine[];
  readonly caption?: string | undefined;
  /** A faint arrow is no part of the shown request. It makes way for the others and their labels. */
  readonly isFaint: boolean;
  /** Whether this arrow and the opposite arrow are drawn as one line with two heads. */
  readonly sharesLine?: boolean;
}

interface RoutedArrow {
  /** The arrow's path between the bounding rectangles of its boxes. */
  readonly route: readonly Point[];
  readonly label?: PlacedLabel | undefined;
}

export interface DrawnArrow extends RoutedArrow {
  /** The route, extended at both ends to the outlines of its boxes. */
  readonly points: readonly Point[];
  readonly caption?: PlacedCaption | undefined;
}

/** The drawn arrows, keyed by `linkKey`. */
export type Drawing = ReadonlyMap<string, DrawnArrow>;

/** Maximum number of arrows to route. The rest are drawn as straight lines. */
const MAX_ROUTED = 120;
/** Maximum number of routes to try for an arrow whose badge does not fit. */
const MAX_TRIES = 5;
/** Clearance around a label, in pixels. A badge gets less, because it can never be omitted. */
const GAP = { badge: 2, words: 6 };

/** @param before the drawing before a drag began. Only the arrows that the drag disturbs are routed again. */
export function drawArrows(scene: Scene, before?: Drawing): Drawing {
  const bare = scene.arrows.map((arrow) => ({ ...arrow, lines: [], sharesLine: true }));
  const first = scene.isSteady && !before ? routeAll({ ...scene, arrows: bare }) : before;
  const routed = routeAll(scene, first);
  const drawing = new Map<string, DrawnArrow>();
  const taken: Area[] = [...scene.boxes, ...(scene.notes ?? [])];
  for (const { route, label } of routed.values())
    taken.push(...segmentsOf(route).map((it) => grown(it, GAP.badge)), ...(label ? [label] : []));
  for (const link of scene.arrows) {
    const arrow = routed.get(linkKey(link));
    const [start, end] = endsOf(link, scene);
    if (!arrow || !start || !end) continue;
    const caption = link.caption
      ? placeCaption(link.caption, arrow.route, taken, scene.room)
      : undefined;
    if (caption) taken.push(caption);
    drawing.set(linkKey(link), {
      ...arrow,
      caption,
      points: meetOutlines(arrow.route, start, end),
    });
  }
  return drawing;
}

function endsOf({ from, to }: Link, { boxes }: Scene): (PlacedBox | undefined)[] {
  return [from, to].map((name) => boxes.find((box) => box.name === name));
}

/**
 * Routes the arrows one by one, shortest first, and places each badge at once so that later arrows avoid it. Then
 * replaces badges with full text labels wherever those fit.
 */
function routeAll(
  scene: Scene,
  before?: ReadonlyMap<string, RoutedArrow>,
): ReadonlyMap<string, RoutedArrow> {
  const { boxes, room } = scene;
  const lanes = new Lanes(boxes, room);
  for (const note of scene.notes ?? []) lanes.reserve(note);
  const drawn = new Map<string, RoutedArrow>();
  const arrows = scene.arrows
    .flatMap((arrow) => {
      const [start, end] = endsOf(arrow, scene);
      if (start === undefined || end === undefined) return [];
      const key = linkKey(arrow);
      const backKey = linkKey({ from: arrow.to, to: arrow.from });
      const old = before?.get(key)?.route;
      // Reroute an arrow that shared a line with the opposite arrow but no longer may.
      const isDouble = !arrow.sharesLine && old?.[0] === drawn.get(backKey)?.route.at(-1);
      const kept = old && !isDouble && isRouteValid(old, start, end, boxes) ? old : undefined;
      if (kept) drawn.set(key, { route: kept });
      // Route self-loops last, since they can use any free corner of their box.
      const length = start === end ? Infinity : Math.hypot(start.x - end.x, start.y - end.y);
      return { ...arrow, key, backKey, start, end, kept, length };
    })
    .toSorted((a, b) => a.length - b.length);
  for (const { kept = [] } of arrows) lanes.occupy(kept);

  const obstaclesFor = (key: string, gap: number): Area[] => [
    ...[...boxes, ...(scene.notes ?? [])].map((it) => grown(it, gap + 2)),
    ...[...drawn].flatMap(([other, { route, label }]) => {
      if (other === key) return [];
      const segments = segmentsOf(route).map((it) => grown(it, gap));
      return label ? [...segments, grown(label, gap)] : segments;
    }),
  ];

  const draw = (arrow: (typeof arrows)[number], triesLeft = MAX_TRIES): void => {
    const { key, backKey, start, end, kept, lines, sharesLine } = arrow;
    const shared = sharesLine && start !== end ? drawn.get(backKey)?.route.toReversed() : undefined;
    const found =
      kept ?? shared ?? (drawn.size < MAX_ROUTED ? routeArrow(lanes, start, end) : undefined);
    const route = found ?? straightLine(start, end);
    const forms = badgeForms(lines);
    const badge =
      forms.length === 0 ? undefined : placeLabel(forms, route, obstaclesFor(key, GAP.badge), room);
    if (forms.length > 0 && badge === undefined && found !== undefined && triesLeft > 1) {
      lanes.discourage(route);
      return draw({ ...arrow, kept: undefined }, triesLeft - 1);
    }
    // If the badge fits nowhere, as between boxes that are close together, let it overlap.
    const label = badge ?? placeLabel(forms, route, [], room);
    drawn.set(key, { route, label });
    if (label) lanes.reserve(label);
    return lanes.occupy(found && !kept && !shared ? route : []);
  };

  // Faint arrows are routed after the text labels are placed, except self-loops, which cannot detour.
  const lit = arrows.filter(({ isFaint }) => !isFaint);
  const faint = arrows.filter(({ isFaint }) => isFaint);
  for (const arrow of [...lit, ...faint.filter(({ start, end }) => start === end)]) draw(arrow);
  const labeled = lit.slice(0, MAX_ROUTED).filter(({ lines }) => lines.length > 0);
  for (const { key, lines } of labeled) {
    const { route = [] } = drawn.get(key) ?? {};
    const label = placeLabel(wordedForms(lines), route, obstaclesFor(key, GAP.words), room);
    if (label === undefined) continue;
    drawn.set(key, { route, label });
    lanes.reserve(label);
  }
  for (const arrow of faint.filter(({ start, end }) => start !== end)) draw(arrow);
  // Move any label that a later arrow had to cross, which happens on crowded boards.
  for (const { key, lines } of labeled) {
    const { route = [], label } = drawn.get(key) ?? {};
    const others = [...drawn].flatMap(([other, it]) => (other === key ? [] : segmentsOf(it.route)));
    if (label === undefined || !others.some((it) => overlaps(it, label))) continue;
    const forms = [...wordedForms(lines), ...badgeForms(lines)];
    const moved = placeLabel(forms, route, obstaclesFor(key, GAP.badge), room);
    const hasBadge = badgeForms(lines).length > 0;
    drawn.set(key, { route, label: moved ?? (hasBadge ? label : undefined) });
  }
  return drawn;
}

/** Whether a route still begins and ends at its boxes, and passes through none. */
function isRouteValid(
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

/** Extends both ends of a route from the boxes' bounding rectangles to their actual outlines. */
function meetOutlines(route: readonly Point[], from: PlacedBox, to: PlacedBox): Point[] {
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
