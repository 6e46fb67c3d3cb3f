import { Graph, layout } from "@dagrejs/dagre";
import type { Point, Positions } from "../text/positions.ts";

export const BOX = { width: 184, height: 60 } as const;
/** dagre takes seconds for a few hundred arrows. Any more are drawn, but move no box. */
const MAX_LINKS = 150;
const GAP = { row: 68, column: 26 };

/** An arrow between two boxes, by their names. */
export interface Link {
  readonly from: string;
  readonly to: string;
}

export interface Layout {
  readonly positions: Positions;
  /** Where an arrow passes between the boxes of a row, by `linkKey`. Only for boxes that nobody has moved. */
  readonly waypoints: ReadonlyMap<string, readonly Point[]>;
}

export function linkKey({ from, to }: Link): string {
  return `${from}\n${to}`;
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

/** Boxes stay where the user has put them, and the others make room. */
export function withPinned(automatic: Layout, pinned: Positions): Layout {
  const positions = new Map([...pinned].filter(([name]) => automatic.positions.has(name)));
  for (const [name, { x, y }] of automatic.positions) {
    if (positions.has(name)) continue;
    const place = { x, y };
    const covers = (it: Point): boolean =>
      Math.abs(it.x - place.x) < BOX.width + 8 && Math.abs(it.y - place.y) < BOX.height + 8;
    while ([...positions.values()].some(covers)) place.x += BOX.width + GAP.column;
    positions.set(name, place);
  }
  const isUnmoved = (name: string): boolean => {
    const [now, before] = [positions.get(name), automatic.positions.get(name)];
    return now?.x === before?.x && now?.y === before?.y;
  };
  const waypoints = [...automatic.waypoints].filter(([key]) => key.split("\n").every(isUnmoved));
  return { positions, waypoints: new Map(waypoints) };
}

/** Of all boxes and waypoints. */
export function boundsOf({
  positions,
  waypoints,
}: Layout): Point & Record<"width" | "height", number> {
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
