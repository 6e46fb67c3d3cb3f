/** Grades block-placement. Many plans are right, so it carries yours out and judges the result. */
import { defineSpec, equal, fail, holds } from "kata/harness";
import { SeededRandom, type Random } from "kata/kit";
import type * as Stub from "../../../katas/storage/block-placement/stub.ts";
import { sizeCases } from "./cases.ts";
import { clusters, manyBlocks, oneRack, rivals, surpluses, type Cluster } from "./inputs.ts";

const countRacks = (nodes: string[]): number => new Set(nodes.map((node) => node[0])).size;
const list = (nodes: string[]): string => `[${nodes.join(", ")}]`;
const format = (action: Stub.Action): string =>
  action.type === "copy"
    ? `copy ${action.block} from ${action.from} to ${action.to}`
    : `drop ${action.block} on ${action.node}`;

function randomOf({ random }: Cluster): Random {
  if (typeof random === "number") return new SeededRandom(random);
  // Only at first, so that a design which draws again until a node fits comes to an end.
  const [later, extreme] = [new SeededRandom(1), random === "lowest" ? 0 : 1 - 2 ** -32];
  let draws = 0;
  return { next: () => ((draws += 1) <= 20 ? extreme : later.next()) };
}

const liveHolders = ({ live, blocks }: Cluster): Map<string, string[]> =>
  new Map(blocks.map(([block, nodes]) => [block, nodes.filter((node) => live.includes(node))]));

/** Returns the live holders of each block afterwards. */
function carryOut(cluster: Cluster, actions: Stub.Action[]): Map<string, string[]> {
  const held = liveHolders(cluster);
  for (const action of actions) {
    const nodes = held.get(action.block) ?? [];
    const require = (condition: boolean, expected: string): void =>
      holds(condition, format(action), expected, `its live replicas are then on ${list(nodes)}`);
    if (action.type === "copy") {
      require(nodes.includes(action.from), "a live source that holds the block");
      require(cluster.live.includes(action.to) &&
        !nodes.includes(action.to), "a live target that lacks it");
      nodes.push(action.to);
    } else {
      require(nodes.includes(action.node), "a live node that holds the block");
      require(nodes.length > 3, "a drop that leaves three replicas");
      nodes.splice(nodes.indexOf(action.node), 1);
    }
  }
  return held;
}

defineSpec<typeof Stub>("block-placement", ({ planRepairs }, check) => {
  const racksOf = ({ live }: Cluster): Map<string, string> =>
    new Map(live.map((node) => [node, `rack ${node[0]}`]));
  const plan = (cluster: Cluster): Stub.Action[] => {
    const blocks = new Map(cluster.blocks.map(([block, nodes]) => [block, [...nodes]]));
    return planRepairs(racksOf(cluster), blocks, randomOf(cluster));
  };

  /** Judges each block that has a live replica. `judge` returns what was expected, if it is not so. */
  const eachBlock =
    (
      judge: (live: string[], after: string[], before: string[], copies: number) => string | false,
    ) =>
    (cluster: Cluster): void => {
      const actions = plan(cluster);
      const after = carryOut(cluster, actions);
      for (const [block, before] of liveHolders(cluster)) {
        const own = actions.filter((action) => action.block === block);
        const copies = own.filter((action) => action.type === "copy").length;
        const nodes = after.get(block)!;
        const expected = before.length > 0 && judge(cluster.live, nodes, before, copies);
        const steps = own.map(format).join(", ") || "no action";
        if (expected) fail(`block ${block}`, expected, `${list(nodes)}, after ${steps}`);
      }
    };

  const hasThree = eachBlock((live, after) => {
    const wanted = Math.min(3, live.length);
    return after.length !== wanted && `${wanted} live replicas`;
  });
  const hasTwoRacks = eachBlock(
    (live, after) => countRacks(after) < Math.min(2, countRacks(live)) && "replicas in two racks",
  );

  check.property(
    "three-replicas",
    {
      claim: "possible actions leave three live replicas of each block that is not lost",
      rule: [1, 2, 4],
      points: 25,
      runs: 300,
      cases: sizeCases({ planRepairs }),
      once: [...oneRack, manyBlocks],
    },
    clusters(0, 6),
    hasThree,
  );

  check.property(
    "two-racks",
    {
      claim: "each block ends up in at least two racks",
      rule: 3,
      points: 25,
      runs: 400,
      once: [...oneRack, ...surpluses],
    },
    clusters(1, 5),
    hasTwoRacks,
  );

  check.property(
    "fewest-copies",
    {
      claim: "a block is copied no more often than it must be",
      rule: 4,
      points: 15,
      runs: 300,
      once: oneRack,
    },
    clusters(1, 5),
    eachBlock((live, _after, before, copies) => {
      const needsRack = countRacks(before) < Math.min(2, countRacks(live));
      const needed = Math.max(Math.min(3, live.length) - before.length, needsRack ? 1 : 0);
      return copies > needed && `${needed} ${needed === 1 ? "copy" : "copies"}`;
    }),
  );

  check.property(
    "urgent-first",
    {
      claim: "blocks with fewer live replicas are copied first",
      rule: 5,
      points: 15,
      runs: 300,
      once: rivals,
    },
    clusters(1, 3),
    (cluster) => {
      const held = liveHolders(cluster);
      const copies = plan(cluster).filter((action) => action.type === "copy");
      const count = ({ block }: Stub.Action): number => held.get(block)?.length ?? 0;
      const late = copies.findIndex((copy, i) => i > 0 && count(copy) < count(copies[i - 1]!));
      if (late < 0) return;
      const [first, second] = [copies[late]!, copies[late - 1]!].map(
        (copy) => `${copy.block} (${count(copy)} live)`,
      );
      fail("the order of the copies", `${first} before ${second}`, copies.map(format).join(", "));
    },
  );

  check.property(
    "within-racks",
    { claim: "a copy crosses between racks only when it must", rule: 6, points: 15, runs: 200 },
    clusters(1, 3),
    (cluster) => {
      const held = liveHolders(cluster);
      for (const action of plan(cluster)) {
        if (action.type !== "copy") continue;
        const nodes = held.get(action.block) ?? [];
        const near = cluster.live.filter(
          (node) => !nodes.includes(node) && nodes.some((it) => it[0] === node[0]),
        );
        holds(
          action.from[0] === action.to[0] || countRacks(nodes) < 2 || near.length === 0,
          format(action),
          `a copy within a rack, to one of ${list(near)}`,
          `a copy between racks, although the block is then on ${list(nodes)}`,
        );
        nodes.push(action.to);
      }
    },
  );

  check.property(
    "copies-and-names",
    {
      claim: "any name works, and the arguments are not changed",
      rule: 8,
      points: 5,
      polish: true,
    },
    clusters(1, 5, ["x", "__proto__", "constructor", ""]),
    (cluster) => {
      hasThree(cluster);
      const racks = racksOf(cluster);
      const blocks = new Map(cluster.blocks.map(([block, nodes]) => [block, [...nodes]]));
      planRepairs(racks, blocks, randomOf(cluster));
      equal([...blocks], cluster.blocks, "blocks after the call");
      equal(racks, racksOf(cluster), "racks after the call");
    },
  );
});
