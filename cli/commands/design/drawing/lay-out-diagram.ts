import { type Layer, orderLayers } from "./order-layers.ts";
import { type Arrow, rankNodes } from "./rank-nodes.ts";

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** The center of each node, in node order. */
  readonly nodes: readonly Point[];
  /** The points along each arrow, from center to center. */
  readonly arrows: readonly (readonly Point[])[];
}

/** Distances between the centers of neighbors. */
export interface Spacing {
  readonly column: number;
  readonly row: number;
  /** Between a passing arrow and its neighbor in the column. */
  readonly waypoint: number;
}

/**
 * Lays out a graph in columns from left to right. Columns come from the longest path, rows from the
 * mean position of the neighbors, and arrows that skip columns pass through waypoints. The first
 * node is on the left.
 */
export function layOutDiagram(count: number, arrows: readonly Arrow[], spacing: Spacing): Layout {
  const ranks = rankNodes(count, arrows);
  const { paths, steps, columns } = addWaypoints(ranks, arrows);
  const layers = orderLayers(byColumn(columns), steps);
  const rows = placeRows(layers, steps, (a, b) =>
    a >= count || b >= count ? spacing.waypoint : spacing.row,
  );
  const top = Math.min(...rows);
  const point = (node: number): Point => ({
    x: spacing.column * ((columns[node] ?? 0) + 0.5),
    y: (rows[node] ?? 0) - top + spacing.row / 2,
  });
  return {
    width: spacing.column * layers.length,
    height: Math.max(...rows) - top + spacing.row,
    nodes: Array.from({ length: count }, (_, node) => point(node)),
    arrows: paths.map((path) => path.map(point)),
  };
}

interface Waypoints {
  /** The nodes and waypoints along each arrow. */
  readonly paths: readonly (readonly number[])[];
  /** Arrow segments between adjacent columns. */
  readonly steps: readonly Arrow[];
  /** Column of each node, then of each waypoint. */
  readonly columns: readonly number[];
}

function addWaypoints(ranks: readonly number[], arrows: readonly Arrow[]): Waypoints {
  const columns = [...ranks];
  const steps: Arrow[] = [];
  const paths = arrows.map(({ from, to }) => {
    const isBackward = (columns[from] ?? 0) > (columns[to] ?? 0);
    const [left, right] = isBackward ? [to, from] : [from, to];
    const path = [left];
    for (let column = (columns[left] ?? 0) + 1; column < (columns[right] ?? 0); column += 1) {
      path.push(columns.push(column) - 1);
    }
    path.push(right);
    for (const [at, node] of path.slice(1).entries()) steps.push({ from: path[at] ?? 0, to: node });
    return isBackward ? path.toReversed() : path;
  });
  return { paths, steps, columns };
}

function byColumn(columns: readonly number[]): Layer[] {
  return Array.from({ length: Math.max(...columns) + 1 }, (_, column) =>
    [...columns.keys()].filter((node) => columns[node] === column),
  );
}

const PASSES = 40;

/**
 * Computes y positions. Each column in turn moves toward its neighbors, keeping order and spacing.
 */
function placeRows(
  layers: readonly Layer[],
  steps: readonly Arrow[],
  distance: (above: number, below: number) => number,
): number[] {
  const rows: number[] = [];
  for (const layer of layers)
    settle(
      layer,
      layer.map((_, index) => index),
      rows,
      distance,
    );
  for (let pass = 0; pass < PASSES; pass += 1) {
    const order = pass % 2 === 0 ? layers : layers.toReversed();
    for (const layer of order) {
      const targets = layer.map((node) => {
        const neighbors = steps.flatMap(({ from, to }) =>
          from === node ? [to] : to === node ? [from] : [],
        );
        if (neighbors.length === 0) return rows[node] ?? 0;
        return neighbors.reduce((sum, other) => sum + (rows[other] ?? 0), 0) / neighbors.length;
      });
      settle(layer, targets, rows, distance);
    }
  }
  return rows;
}

/** Moves a column's nodes as close as possible to their targets (pool adjacent violators). */
function settle(
  layer: Layer,
  targets: readonly number[],
  rows: number[],
  distance: (above: number, below: number) => number,
): void {
  let offset = 0;
  const offsets = layer.map((node, index) => {
    if (index > 0) offset += distance(layer[index - 1] ?? node, node);
    return offset;
  });
  const blocks: { sum: number; size: number }[] = [];
  for (const [index, target] of targets.entries()) {
    blocks.push({ sum: target - (offsets[index] ?? 0), size: 1 });
    for (;;) {
      const [above, last] = blocks.slice(-2);
      if (above === undefined || last === undefined) break;
      if (above.sum / above.size <= last.sum / last.size) break;
      blocks.splice(-2, 2, { sum: above.sum + last.sum, size: above.size + last.size });
    }
  }
  let index = 0;
  for (const { sum, size } of blocks) {
    for (let end = index + size; index < end; index += 1) {
      rows[layer[index] ?? 0] = sum / size + (offsets[index] ?? 0);
    }
  }
}
