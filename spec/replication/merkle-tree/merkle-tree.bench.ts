/** Budgets of `merkle-tree`: building and proofs. The spec counts the hashes of a map. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom, sha256 } from "kata/kit";
import type * as Stub from "../../../katas/replication/merkle-tree/stub.ts";

type Subject = typeof Stub;
const random = new SeededRandom(1);
const leaves = Array.from({ length: 10_000 }, (_, i) => new TextEncoder().encode(`leaf-${i}`));

export const bench = defineBench<Subject>("merkle-tree", {
  workloads: [
    {
      id: "build",
      rule: 9,
      what: "building a tree of 250 leaves",
      maxRatio: 30,
      setup: ({ MerkleTree }) => {
        const some = leaves.slice(0, 250);
        return () => new MerkleTree(some, sha256).root;
      },
    },
  ],
  growth: [
    {
      id: "proof-grows",
      rule: 9,
      what: "a proof, by number of leaves",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: ({ MerkleTree }, size) => {
        const tree = new MerkleTree(leaves.slice(0, size), sha256);
        const asked = Array.from({ length: 2_000 }, () => random.below(size));
        return inBatches(asked, 200, (index) => tree.proof(index));
      },
    },
  ],
});
