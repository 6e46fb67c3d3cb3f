/** Budgets of `graph-store`: records read, mostly in a random graph. */
import { type CallCounter, defineBench } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/databases/graph-store/stub.ts";
import { type Edge, MemoryTable } from "./model.ts";

const NODES = 10_000;

function open({ GraphStore }: typeof Stub, counter: CallCounter): Stub.GraphStore {
  const random = new SeededRandom(1);
  const edges: Edge[] = [];
  for (let from = 0; from < NODES; from += 1) {
    const followed = new Set<number>();
    while (followed.size < 8) followed.add(random.below(NODES));
    for (const to of followed) edges.push([`n${from}`, `n${to}`]);
  }
  return new GraphStore(counter.watch(new MemoryTable(edges), ["get"]));
}

export const bench = defineBench<typeof Stub>("graph-store", {
  counts: [
    {
      id: "writes",
      rule: 7,
      what: "records read to add an edge, remove it and remove a node",
      maxRatio: 5,
      run: (subject, counter) => {
        const graph = open(subject, counter);
        graph.addEdge("n1", "n2");
        graph.removeEdge("n1", "n2");
        graph.removeNode("n3");
      },
    },
    {
      id: "two-hops",
      rule: 7,
      what: "records read by within, for 2 hops (reference: 9)",
      maxRatio: 2,
      run: (subject, counter) => open(subject, counter).within("n1", 2, "out"),
    },
    {
      id: "shared-friends",
      rule: 7,
      what: "records read by within, for 3 hops through layers of 10 (reference: 21)",
      maxRatio: 1.2,
      run: ({ GraphStore }, counter) => {
        // Each node follows all of the next layer, so many paths lead to it.
        const edges = Array.from({ length: 300 }, (_, i): Edge => [
          `n${Math.floor(i / 10)}`,
          `n${10 * Math.floor(1 + i / 100) + (i % 10)}`,
        ]);
        new GraphStore(counter.watch(new MemoryTable(edges), ["get"])).within("n0", 3, "out");
      },
    },
    {
      id: "both-ends",
      rule: 7,
      what: "records read for 20 distances",
      maxRatio: 4,
      run: (subject, counter) => {
        const graph = open(subject, counter);
        for (let i = 0; i < 20; i += 1) graph.distance(`n${i}`, `n${5_000 + i}`);
      },
    },
    {
      id: "all-nodes",
      rule: 6,
      what: "records read by popular (reference: 10,000)",
      maxRatio: 2,
      run: (subject, counter) => open(subject, counter).popular(20),
    },
  ],
});
