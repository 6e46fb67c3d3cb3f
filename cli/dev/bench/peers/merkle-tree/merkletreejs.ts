import { MerkleTree as Peer } from "merkletreejs";
import type * as Stub from "../../../../../katas/replication/merkle-tree/stub.ts";

export const note = "no prefixes for leaves and nodes";

export class MerkleTree {
  readonly #tree: Peer;

  constructor(leaves: readonly Uint8Array[], sha256: Stub.Sha256) {
    const hash = (bytes: Uint8Array): Buffer => Buffer.from(sha256(bytes));
    this.#tree = new Peer(leaves.map(hash), hash);
  }

  get root(): Uint8Array {
    return this.#tree.getRoot();
  }
}
