/** Worked cases of `graph-store`, for what random inputs do not reach. */
import { equal, onShortStack, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/graph-store/stub.ts";
import { type Edge, MemoryTable } from "./model.ts";

export function chainCases({ GraphStore }: Pick<typeof Stub, "GraphStore">): WorkedCases {
  return {
    'the nodes "0" to "3000" form a chain': () => {
      const graph = new GraphStore(new MemoryTable([]));
      for (const i of upTo(3_000)) graph.addEdge(`${i}`, `${i + 1}`);
      equal(graph.distance("0", "3000"), 3_000, 'distance("0", "3000")');
      equal(graph.distance("3000", "0"), undefined, 'distance("3000", "0")');
    },
  };
}

export function reachCases({ GraphStore }: Pick<typeof Stub, "GraphStore">): WorkedCases {
  return {
    'the nodes "0" to "1100" form a chain': () => {
      const graph = new GraphStore(
        new MemoryTable(Array.from({ length: 1_100 }, (_, i): Edge => [`${i}`, `${i + 1}`])),
      );
      for (const hops of [1_099, 2 ** 32])
        equal(
          graph.within("0", hops, "out").length,
          Math.min(hops, 1_100),
          `nodes within ${hops} hops of "0"`,
        );
    },
    '38,000 nodes follow "a", and most of the stack is in use': () => {
      const withFollowers = (length: number): Stub.GraphStore =>
        new GraphStore(new MemoryTable(Array.from({ length }, (_, i): Edge => [`${i}`, "a"])));
      const [smaller, graph] = [withFollowers(12_000), withFollowers(38_000)];
      // No rule limits time, so the smaller graph lets `upTo` excuse a quadratic design.
      for (const i of upTo(38_000))
        if (i === 0)
          equal(
            smaller.within("a", 1, "in").length,
            12_000,
            "nodes found with only 12,000 followers",
          );
      const found = onShortStack(() => graph.within("a", 1, "in"));
      equal(found.length, 38_000, 'the length of within("a", 1, "in")');
    },
  };
}
