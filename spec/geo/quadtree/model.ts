/** The scan that `quadtree` is compared with. */
import type * as Stub from "../../../katas/geo/quadtree/stub.ts";

export class Scan implements Stub.QuadTree {
  readonly #bounds: Stub.Rect;
  readonly #points = new Map<string, Stub.Point>();

  constructor({ bounds }: Stub.QuadTreeOptions) {
    this.#bounds = bounds;
  }

  insert(id: string, x: number, y: number): boolean {
    const isInside = holds(this.#bounds, { id, x, y });
    if (isInside) this.#points.set(id, { id, x, y });
    return isInside;
  }

  remove(id: string): boolean {
    return this.#points.delete(id);
  }

  get(id: string): Stub.Point | null {
    return this.#points.get(id) ?? null;
  }

  query(rect: Stub.Rect): Stub.Point[] {
    const found = [...this.#points.values()].filter((point) => holds(rect, point));
    return found.sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  count(rect: Stub.Rect): number {
    return this.query(rect).length;
  }

  get size(): number {
    return this.#points.size;
  }
}

function holds({ minX, minY, maxX, maxY }: Stub.Rect, { x, y }: Stub.Point): boolean {
  return minX <= x && x <= maxX && minY <= y && y <= maxY;
}
