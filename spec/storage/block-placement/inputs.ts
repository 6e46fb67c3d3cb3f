/** Small clusters. The letter of a node's name is its rack, and rack "z" is dead. */
import fc from "fast-check";

export interface Cluster {
  live: string[];
  /** Each block, and the nodes that were last known to hold it. */
  blocks: [block: string, nodes: string[]][];
  /** What random.next() returns: a seed, or always the lowest or highest value. */
  random: number | "lowest" | "highest";
}

const NODES = ["a1", "a2", "a3", "a4", "b1", "b2", "b3", "c1", "d1"];

export function clusters(
  min: number,
  max: number,
  names = ["x", "y", "w", "v"],
): fc.Arbitrary<Cluster> {
  const holders = fc.shuffledSubarray([...NODES, "z1"], { minLength: min, maxLength: max });
  return fc.record(
    {
      live: fc.oneof({ withCrossShrink: true }, fc.subarray(NODES), fc.constant(NODES)),
      blocks: fc
        .array(holders, { minLength: 1, maxLength: names.length })
        .map((lists) => lists.map((nodes, i): [string, string[]] => [names[i]!, nodes])),
      random: fc.oneof({ withCrossShrink: true }, fc.constantFrom("lowest", "highest"), fc.nat(99)),
    },
    { noNullPrototype: true },
  );
}

/** Random blocks seldom have all their replicas in one rack. */
export const oneRack = [3, 4].map((count) =>
  fc.constant<Cluster>({
    live: NODES.slice(0, 5),
    blocks: [["x", NODES.slice(0, count)]],
    random: "highest",
  }),
);

const rack = (letter: string, length: number): string[] =>
  Array.from({ length }, (_, i) => `${letter}${i + 1}`);

/** Too many replicas in two racks, in every proportion. */
export const surpluses = [1, 2, 3, 6].flatMap((inA) =>
  [1, 2, 3, 6].flatMap((inB) =>
    (["lowest", "highest"] as const).map((random) => {
      const live = [...rack("a", inA), ...rack("b", inB)];
      return fc.constant<Cluster>({ live, blocks: [["x", live]], random });
    }),
  ),
);

/** Both blocks need a second rack, and the more urgent one is listed first or last. */
export const rivals = [2, 3, 4, 9].flatMap((count) =>
  [0, 1].map((more) =>
    fc.constant<Cluster>({
      live: [...rack("a", count + 1), "b1"],
      blocks: [
        ["x", rack("a", count + more)],
        ["y", rack("a", count + 1 - more)],
      ],
      random: 1,
    }),
  ),
);

export const manyBlocks = fc.constant<Cluster>({
  live: NODES,
  blocks: Array.from({ length: 300 }, (_, i) => [`x${i}`, [NODES[i % NODES.length]!]]),
  random: 1,
});
