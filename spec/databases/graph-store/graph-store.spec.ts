/** Properties of `graph-store`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  arg,
  awkward,
  call,
  defineSpec,
  scripts,
  type Step,
  system,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/databases/graph-store/stub.ts";
import { chainCases, reachCases } from "./cases.ts";
import { type Edge, listed, MemoryTable, naiveGraph } from "./model.ts";

interface Setup {
  /** "a b" leads from a to b. */
  readonly edges: readonly string[];
}
const edgesOf = ({ edges }: Setup): Edge[] =>
  edges.map((edge) => edge.split(" ") as [string, string]);

const id = arg.key();
const mixed = scripts<Setup>({
  setup: { edges: [[]] },
  writes: { addEdge: [8, id, id], removeEdge: [2, id, id], removeNode: [1, id], reopen: [1] },
  reads: {
    within: [2, id, arg.integer(0, 1e6, [1, 2]), ["out", "in"]],
    distance: [2, id, id],
    popular: [1, arg.wide([1, 2, 3], awkward.count(1, Infinity))],
  },
  maxSize: 300,
  historySteps: 200,
});
const inspected = mixed.with({ reads: { stored: [3] } });

const longLived = {
  setup: { edges: [] },
  steps: [
    ...Array.from({ length: 320 }, (_, i) => call("addEdge", "a", `n${i}`)),
    call("removeNode", "n0"),
    call("stored"),
    call("removeNode", "a"),
    call("stored"),
  ],
};

const node = fc.constantFrom(..."abcdefghi".split(""));
const edge = fc.tuple(node, node).map((ends) => ends.join(" "));
const onGraphs = (query: fc.Arbitrary<Step>) =>
  fc.record({
    setup: fc.record({ edges: fc.uniqueArray(edge, { maxLength: 24, size: "max" }) }),
    steps: fc.array(query, { minLength: 1, maxLength: 20, size: "max" }),
  });
const onChain = (step: Step) =>
  fc.constant({
    setup: { edges: Array.from({ length: 400 }, (_, i) => `${i} ${i + 1}`) },
    steps: [step],
  });

defineSpec<typeof Stub>("graph-store", ({ GraphStore }, check) => {
  const graphs = system(
    { GraphStore },
    (it, setup: Setup) => {
      const table = new MemoryTable(edgesOf(setup));
      return () => {
        const graph = new it.GraphStore(table);
        return withSteps(graph, {
          within: (...args: Parameters<typeof graph.within>) => graph.within(...args).toSorted(),
          popular: (min: number) => graph.popular(min).toSorted(),
          stored: () => listed(table),
        });
      };
    },
    { ignores: ["removeNode"] },
  );
  const likeNaive = graphs.against((setup) => naiveGraph(edgesOf(setup)));

  check.model(
    "edges",
    { claim: "an edge is listed once at each of its ends", rule: 1, points: 15, runs: 40 },
    inspected.only("addEdge", "removeEdge", "stored"),
    likeNaive,
  );

  check.model(
    "remove-node",
    { claim: "a removed node leaves no edge behind", rule: 3, points: 15, runs: 40 },
    inspected.only("addEdge", "removeNode", "stored").with({ stories: [longLived] }),
    likeNaive,
  );

  check.model(
    "within",
    {
      claim: "within lists the other nodes in reach",
      rule: 4,
      points: 20,
      runs: 40,
      cases: reachCases({ GraphStore }),
    },
    onGraphs(
      fc
        .tuple(node, fc.nat(4), fc.constantFrom("out", "in"))
        .map((args) => call("within", ...args)),
    ),
    likeNaive,
  );

  check.model(
    "distance",
    {
      claim: "distance is the length of a shortest path",
      rule: 5,
      points: 20,
      cases: chainCases({ GraphStore }),
      once: [onChain(call("distance", "0", "400"))],
    },
    onGraphs(fc.tuple(node, node).map((ends) => call("distance", ...ends))),
    likeNaive,
  );

  check.model(
    "popular",
    { claim: "popular lists the nodes with enough followers", rule: 6, points: 5, runs: 20 },
    onGraphs(fc.constantFrom(1, 2, 3).map((min) => call("popular", min))),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "answers follow the edges as they change",
      rule: [1, 2, 3, 4, 5, 6],
      points: 17,
      runs: 20,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "any-ids",
    { claim: "any string is an ID", rule: 8, points: 2, runs: 20, polish: true },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "stores share nothing", rule: 8, points: 2, runs: 10, polish: true },
    mixed.withoutSweep(),
    graphs,
  );

  check.refuses(
    "bad-input",
    { claim: "a bad number is refused", rule: 8, points: 4, polish: true },
    {
      given: () => new GraphStore(new MemoryTable([["a", "b"]])),
      RangeError: [
        ...[-1, 1.5, Number.NaN].map((hops) => call("within", "a", hops, "out")),
        ...[0, -1, 1.5, Number.NaN].map((min) => call("popular", min)),
      ],
    },
  );
});
