import { Graph, layout } from "@dagrejs/dagre";
import type { Point, Positions } from "../../../../graders/designs/index.ts";

export const BOX = { width: 184, height: 60 } as const;
/** dagre takes seconds for a few hundred arrows. Any more are drawn, but move no box. */
const MAX_LINKS = 150;
export const GAP = { row: 68, column: 26 } as const;

/** An arrow between two boxes, by their names. */
export interface Link {
  readonly from: string;
  readonly to: string;
}

export type Area = Point & Record<"width" | "height", number>;

export interface Layout {
  readonly positions: Positions;
  /** Where an arrow passes between the boxes of a row, by `linkKey`.  */
  readonly waypoints: ReadonlyMap<string, readonly Point[]>;
}

export function linkKey({ from, to }: Link): string {
  return `${from}\n${to}`;
}

export function isSameLink(a: Link, b: Link): boolean {
  return a.from === b.from && a.to === b.to;
}

/** Lays boxes out in rows, so that arrows point down where they can. */
export function layOut(names: readonly string[], links: readonly Link[]): Layout {
  const graph = new Graph().setGraph({ ranksep: GAP.row, nodesep: GAP.column, edgesep: 14 });
  // dagre keeps its IDs as the keys of objects, where a name such as "constructor" would not do.
  const idOf = (name: string): string => `box${names.indexOf(name)}`;
  const known = links
    .filter(({ from, to }) => from !== to && names.includes(from) && names.includes(to))
    .slice(0, MAX_LINKS);
  for (const name of names) graph.setNode(idOf(name), { ...BOX });
  for (const { from, to } of known) graph.setEdge(idOf(from), idOf(to), {});
  layout(graph);
  const centers = names.map((name) => [name, graph.node(idOf(name)) as Point] as const);
  const rows = new Set(centers.map(([, { y }]) => y));
  const waypoints = known.flatMap(({ from, to }) => {
    const { points } = graph.edge(idOf(from), idOf(to)) as { points: Point[] };
    const passed = points.slice(1, -1).filter(({ y }) => rows.has(y));
    return [
      [linkKey({ from: to, to: from }), passed.toReversed()],
      [linkKey({ from, to }), passed],
    ] as const;
  });
  const corner = ({ x, y }: Point): Point => ({
    x: Math.round(x - BOX.width / 2),
    y: Math.round(y - BOX.height / 2),
  });
  return {
    positions: new Map(centers.map(([name, center]) => [name, corner(center)])),
    waypoints: new Map(waypoints),
  };
}

/** Leads each arrow past the boxes in the rows between its ends. */
export function routed(positions: Positions, links: readonly Link[]): Layout {
  const centerOf = ({ x, y }: Point): Point => ({ x: x + BOX.width / 2, y: y + BOX.height / 2 });
  const centers = [...positions.values()].map(centerOf);
  const reach = (BOX.width + GAP.column) / 2;
  const between = (from: Point, to: Point): Point[] => {
    const sign = Math.sign(to.y - from.y);
    const [y] = centers
      .map((it) => it.y)
      .filter((it) => Math.min(sign * (it - from.y), sign * (to.y - it)) > BOX.height)
      .toSorted((a, b) => sign * (a - b));
    if (y === undefined) return [];
    const row = centers.filter((it) => Math.abs(it.y - y) < BOX.height);
    const straight = from.x + ((to.x - from.x) * (y - from.y)) / (to.y - from.y);
    const [x = straight] = [straight, ...row.flatMap((it) => [it.x + reach, it.x - reach])]
      .filter((free) => row.every((it) => Math.abs(it.x - free) > reach - 1))
      .toSorted((a, b) => Math.abs(a - straight) - Math.abs(b - straight));
    return [{ x, y }, ...between({ x, y }, to)];
  };
  const waypoints = links.flatMap((link) => {
    const [from, to] = [positions.get(link.from), positions.get(link.to)];
    const points = from && to ? between(centerOf(from), centerOf(to)) : [];
    return points.length === 0 ? [] : [[linkKey(link), points] as const];
  });
  return { positions, waypoints: new Map(waypoints) };
}

/** Of all boxes and waypoints. */
export function boundsOf({ positions, waypoints }: Layout): Area {
  const corners = [...positions.values()].flatMap(({ x, y }) => [
    { x, y },
    { x: x + BOX.width, y: y + BOX.height },
  ]);
  const points =
    corners.length === 0 ? [{ x: 0, y: 0 }] : [...corners, ...[...waypoints.values()].flat()];
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}
