/** Reads a tree and a map on behalf of a rude caller. */
import { type Call, perform, type RudeCaller } from "kata/harness";
import { sha256 } from "kata/kit";
import type * as Stub from "../../../katas/replication/merkle-tree/stub.ts";
import { type Bytes, hash, hex } from "./model.ts";

const digestOf = (map: Stub.MerkleMap, level: number, index: number): Stub.Digest =>
  map.summary().digest(level, index);

/** The map is not among them, because no rule says that it copies its options. */
type Exports = Pick<typeof Stub, "MerkleTree"> & { digestOf: typeof digestOf };

export function readerOf({
  MerkleTree,
  MerkleMap,
}: typeof Stub): RudeCaller<Exports, { leaves: Bytes[] }, Call> {
  return {
    exports: { MerkleTree, digestOf },
    subject: (exports, { leaves }) => {
      const tree = new exports.MerkleTree(leaves, sha256);
      const map = new MerkleMap({ depth: 1, hash, sha256 });
      const methods = {
        root: () => hex(tree.root),
        proof: (index: number) => tree.proof(index).map(hex),
        digest: (level: number, index: number) => hex(exports.digestOf(map, level, index)),
        set: (key: string, value: string) => {
          map.set(key, value);
        },
      };
      return (step) => perform<string>(methods, step);
    },
  };
}
