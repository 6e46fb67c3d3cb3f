import RBush from "rbush";
import type * as Stub from "../../../../../katas/geo/quadtree/stub.ts";

export const note = "an R-tree; the map of IDs, and the copying and sorting of results, are ours";

type Item = Stub.Rect & { readonly id: string };

export class QuadTree {
  readonly #items = new Map<string, Item>();
  readonly #tree = new RBush<Item>();

  insert(id: string, x: number, y: number): void {
    this.remove(id);
    const item = { minX: x, minY: y, maxX: x, maxY: y, id };
    this.#items.set(id, item);
    this.#tree.insert(item);
  }

  remove(id: string): boolean {
    const old = this.#items.get(id);
    if (old === undefined) return false;
    this.#tree.remove(old);
    return this.#items.delete(id);
  }

  query(rect: Stub.Rect): Stub.Point[] {
    const found = this.#tree.search(rect).map(({ id, minX, minY }) => ({ id, x: minX, y: minY }));
    return found.sort((a, b) => (a.id < b.id ? -1 : 1));
  }
}
