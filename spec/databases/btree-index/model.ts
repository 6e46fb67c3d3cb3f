/** A naive index: a Map that is sorted for each range. */
import type { RangeOptions } from "../../../katas/databases/btree-index/stub.ts";

export class NaiveIndex {
  readonly #map = new Map<string, unknown>();

  get size(): number {
    return this.#map.size;
  }

  get(key: string): unknown {
    return this.#map.get(key);
  }

  set(key: string, value: unknown): boolean {
    return this.#map.size < this.#map.set(key, value).size;
  }

  delete(key: string): boolean {
    return this.#map.delete(key);
  }

  range({ from = "", to, reverse, limit }: RangeOptions = {}): [string, unknown][] {
    const keys = [...this.#map.keys()].filter((it) => it >= from && (to === undefined || it < to));
    const ordered = reverse ? keys.sort().reverse() : keys.sort();
    return ordered.slice(0, limit).map((key) => [key, this.get(key)]);
  }
}
