import sortedBtree from "sorted-btree";
import type * as Stub from "../../../../../katas/databases/btree-index/stub.ts";

export const note = "pages may fall below half full, and it supports copy-on-write clones";

const Peer = sortedBtree.default;

export class BTreeIndex<V> {
  readonly #tree: InstanceType<typeof Peer<string, V>>;

  constructor({ maxKeys }: Stub.BTreeOptions) {
    this.#tree = new Peer(undefined, sortedBtree.simpleComparator, maxKeys);
  }

  set(key: string, value: V): boolean {
    return this.#tree.set(key, value);
  }

  delete(key: string): boolean {
    return this.#tree.delete(key);
  }
}
