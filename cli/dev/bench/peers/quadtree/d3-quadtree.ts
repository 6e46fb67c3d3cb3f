import { quadtree } from "d3-quadtree";
import type * as Stub from "../../../../../katas/geo/quadtree/stub.ts";

export const note = "the map of IDs, and the copying and sorting of results, are ours";

export class QuadTree {
  readonly #points = new Map<string, Stub.Point>();
  readonly #tree = quadtree<Stub.Point>()
    .x(({ x }) => x)
    .y(({ y }) => y);

  constructor({ bounds: { minX, minY, maxX, maxY } }: Stub.QuadTreeOptions) {
    this.#tree.cover(minX, minY).cover(maxX, maxY);
  }

  insert(id: string, x: number, y: number): void {
    this.remove(id);
    const point = { id, x, y };
    this.#points.set(id, point);
    this.#tree.add(point);
  }

  remove(id: string): boolean {
    const old = this.#points.get(id);
    if (old === undefined) return false;
    this.#tree.remove(old);
    return this.#points.delete(id);
  }

  query({ minX, minY, maxX, maxY }: Stub.Rect): Stub.Point[] {
    const found: Stub.Point[] = [];
    this.#tree.visit((node, left, bottom, right, top) => {
      for (let leaf = node.length ? undefined : node; leaf !== undefined; leaf = leaf.next) {
        const { x, y } = leaf.data;
        if (x >= minX && x <= maxX && y >= minY && y <= maxY) found.push(leaf.data);
      }
      return left > maxX || bottom > maxY || right < minX || top < minY;
    });
    return found.map(({ id, x, y }) => ({ id, x, y })).sort((a, b) => (a.id < b.id ? -1 : 1));
  }
}
