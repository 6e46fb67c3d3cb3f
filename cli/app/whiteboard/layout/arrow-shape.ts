import type { Point } from "../../../../graders/designs/index.ts";
import { BOX, type Layout, type Link, linkKey } from "./lay-out.ts";

/** SVG paths, and the place for a label. */
export interface ArrowShape {
  readonly line: string;
  readonly head: string;
  readonly middle: Point;
  /** Where a label can make way to, best first. */
  readonly spots: readonly Point[];
}

const HEAD = { length: 8, halfWidth: 4.5 };
/** Keeps the arrows there and back apart. */
const LANE = 9;

/** From the side of one box to the facing side of another. Undefined if either is not on the board. */
export function arrowShape({ positions, waypoints }: Layout, link: Link): ArrowShape | undefined {
  const [from, to] = [positions.get(link.from), positions.get(link.to)];
  if (from === undefined || to === undefined) return undefined;
  if (link.from === link.to) return loopAt({ x: from.x + BOX.width, y: from.y + BOX.height / 2 });
  const via = waypoints.get(linkKey(link));
  const gapX = Math.abs(to.x - from.x) - BOX.width;
  const isVertical = via !== undefined || Math.abs(to.y - from.y) - BOX.height > Math.min(gapX, 40);
  // The curve is computed as if it ran vertically.
  const turn = ({ x, y }: Point): Point => (isVertical ? { x, y } : { x: y, y: x });
  const half = turn({ x: BOX.width / 2, y: BOX.height / 2 });
  const [a, b] = [from, to].map(turn).map(({ x, y }) => ({ x: x + half.x, y: y + half.y })) as [
    Point,
    Point,
  ];
  const sign = b.y < a.y ? -1 : 1;
  const lane = sign < 0 ? 2 * LANE : 0;
  const port = (center: Point, toward: Point): number =>
    center.x + lane + 0.7 * half.x * Math.tanh((toward.x - center.x) / (4 * half.x));
  const tip = { x: port(b, via?.at(-1) ?? a), y: b.y - sign * (half.y + 2) };
  const points = [
    { x: port(a, via?.[0] ?? b), y: a.y + sign * half.y },
    ...(via ?? []).flatMap(({ x, y }) =>
      [-1, 1].map((side) => ({ x, y: y + side * sign * half.y })),
    ),
    { x: tip.x, y: tip.y - sign * HEAD.length },
  ];
  const at = (x: number, y: number): string =>
    Object.values(turn({ x, y })).map(Math.round).join(" ");
  const curves = points.map(({ x, y }, index) => {
    const last = points[index - 1];
    if (last === undefined) return `M${at(x, y)}`;
    return `C${at(last.x, (last.y + y) / 2)} ${at(x, (last.y + y) / 2)} ${at(x, y)}`;
  });
  const [p = tip, q = tip] = points.slice(points.length / 2 - 1);
  const base = tip.y - sign * HEAD.length;
  return {
    line: curves.join(""),
    head: `M${at(tip.x, tip.y)}L${at(tip.x - HEAD.halfWidth, base)}L${at(tip.x + HEAD.halfWidth, base)}z`,
    middle: turn({ x: (p.x + q.x) / 2, y: (p.y + q.y) / 2 }),
    spots: [
      ...spotsOn(p, q),
      ...points.slice(1).flatMap((end, index) => spotsOn(points[index] ?? end, end)),
    ].map(turn),
  };
}

/** Points of the curve between two points, from its middle outward. */
function spotsOn(start: Point, end: Point): Point[] {
  return [0.5, 0.62, 0.38, 0.74, 0.26, 0.88, 0.14].map((t) => ({
    x: start.x + (end.x - start.x) * t * t * (3 - 2 * t),
    y: start.y + (end.y - start.y) * (1.5 * t * (1 - t) + t ** 3),
  }));
}

function loopAt({ x, y }: Point): ArrowShape {
  return {
    line: `M${x} ${y - 14}c26 0 26 28 8 28`,
    head: `M${x + 1} ${y + 14}l8 -4.5v9z`,
    middle: { x: x + 14, y: y - 28 },
    spots: [
      { x: x + 110, y },
      { x: x + 30, y: y - 46 },
      { x: x + 30, y: y + 46 },
    ],
  };
}
