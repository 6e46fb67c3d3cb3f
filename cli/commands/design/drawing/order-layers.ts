import type { Arrow } from "./rank-nodes.ts";

/** The node indexes in a column, from top to bottom. */
export type Layer = readonly number[];

const SWEEPS = 24;

/**
 * Orders each column to reduce crossings with the barycenter heuristic: sweeps in both directions,
 * moves each node toward the mean of its neighbors, and keeps the best order found. Arrows must
 * connect adjacent columns.
 */
export function orderLayers(layers: readonly Layer[], arrows: readonly Arrow[]): Layer[] {
  let current = layers.map((layer) => [...layer]);
  let best = current;
  let minCrossings = countCrossings(current, arrows);
  for (let sweep = 0; sweep < SWEEPS && minCrossings > 0; sweep += 1) {
    const isRightward = sweep % 2 === 0;
    current = sweepOnce(current, arrows, isRightward);
    const crossings = countCrossings(current, arrows);
    if (crossings < minCrossings) {
      minCrossings = crossings;
      best = current;
    }
  }
  return best;
}

function sweepOnce(
  layers: readonly Layer[],
  arrows: readonly Arrow[],
  isRightward: boolean,
): number[][] {
  const result = layers.map((layer) => [...layer]);
  const order = [...result.keys()];
  for (const index of isRightward ? order.slice(1) : order.toReversed().slice(1)) {
    const positions = positionsIn(result[isRightward ? index - 1 : index + 1] ?? []);
    const layer = result[index] ?? [];
    const own = positionsIn(layer);
    const barycenter = (node: number): number => {
      const neighbors = arrows
        .filter(({ from, to }) => (isRightward ? to : from) === node)
        .flatMap(({ from, to }) => positions.get(isRightward ? from : to) ?? []);
      if (neighbors.length === 0) return own.get(node) ?? 0;
      return neighbors.reduce((sum, position) => sum + position, 0) / neighbors.length;
    };
    const barycenters = new Map(layer.map((node) => [node, barycenter(node)]));
    result[index] = layer.toSorted((a, b) => (barycenters.get(a) ?? 0) - (barycenters.get(b) ?? 0));
  }
  return result;
}

export function countCrossings(layers: readonly Layer[], arrows: readonly Arrow[]): number {
  let crossings = 0;
  for (const [index, layer] of layers.entries()) {
    const left = positionsIn(layer);
    const right = positionsIn(layers[index + 1] ?? []);
    const between = arrows.flatMap(({ from, to }) => {
      const a = left.get(from);
      const b = right.get(to);
      return a === undefined || b === undefined ? [] : [{ a, b }];
    });
    for (const [at, first] of between.entries()) {
      for (const second of between.slice(at + 1)) {
        if ((first.a - second.a) * (first.b - second.b) < 0) crossings += 1;
      }
    }
  }
  return crossings;
}

function positionsIn(layer: Layer): ReadonlyMap<number, number> {
  return new Map(layer.map((node, position) => [node, position]));
}
