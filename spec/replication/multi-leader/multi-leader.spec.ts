/** Judges `multi-leader` against a node that remembers every write, over an unreliable network. */
import fc from "fast-check";
import { construct, defineSpec, equal, system, within, withSweep } from "kata/harness";
import type * as Stub from "../../../katas/replication/multi-leader/stub.ts";
import { cursorCases, oddNameCases, stampCases, valueCases } from "./cases.ts";
import { CROWDS, LATE_BATCHES, lossy, mixed, type Setup, STAMPS, writesAmong } from "./inputs.ts";
import { NaiveNode } from "./model.ts";
import { asJson, frozen, Network } from "./network.ts";

defineSpec<typeof Stub>("multi-leader", ({ MultiLeaderNode }, check) => {
  const nodes = system(
    { MultiLeaderNode },
    (it, { isRude }: Setup) => new Network(it.MultiLeaderNode, isRude ? frozen : asJson),
  );
  const likeNaive = nodes.against(() => new Network(NaiveNode as never, (it) => it));

  check.model(
    "causal-beats-clock",
    {
      claim: "a write beats what it has seen; among the rest, the largest stamp wins",
      rule: [1, 3, 4],
      points: 12,
      runs: 1,
      cases: stampCases(MultiLeaderNode),
    },
    withSweep(fc.constant(STAMPS[0]!), () => STAMPS),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "every answer matches that of a node that remembers all writes",
      rule: [1, 2, 6],
      points: 28,
      runs: 15,
      swarmRuns: 30,
      cases: valueCases(MultiLeaderNode),
      once: [mixed.with({ writes: writesAmong(..."abcdefghij".split("")), maxSteps: 300 })],
    },
    mixed,
    likeNaive,
  );

  check.model(
    "winner-model",
    {
      claim: "get returns the sibling with the largest stamp",
      rule: [3, 4],
      points: 17,
      runs: 25,
      swarmRuns: 13,
    },
    mixed.only("put", "delete", "ship", "setClock", "get").with({ stories: STAMPS.slice(0, 5) }),
    likeNaive,
  );

  check.model(
    "cursors",
    {
      claim: "a batch has one change for each key with news",
      rule: 5,
      points: 15,
      runs: 20,
      swarmRuns: 10,
      cases: cursorCases(MultiLeaderNode),
    },
    lossy.only("put", "delete", "ship", "lose", "again"),
    likeNaive,
  );

  check.model(
    "convergence",
    {
      claim: "order, grouping and repeats do not matter",
      rule: 6,
      points: 10,
      runs: 20,
      swarmRuns: 10,
    },
    lossy
      .only("put", "delete", "lose", "again", "regroup", "values", "get")
      .with({ stories: [...LATE_BATCHES, ...CROWDS] }),
    likeNaive,
  );

  check.vector(
    "compact",
    { claim: "a change stays small while three nodes write in turn", rule: 7, points: 8 },
    [{ writes: 600 }],
    ({ writes }) => {
      const network = new Network(MultiLeaderNode);
      for (let i = 0; i < writes; i += 1) {
        const [from, to] = ["abc"[i % 3]!, "abc"[(i + 1) % 3]!];
        network.setClock(from, 1.7e12 + i);
        network.put(from, "x", `v${i}`);
        equal(network.ship(from, to), { changes: 1 }, "a batch");
        const { length } = JSON.stringify(network.batches.at(-1)!.changes[0]);
        within(length, 1, 1_000, `characters in the JSON of a change, after ${i + 1} writes`);
      }
    },
  );

  check.model(
    "odd-names",
    {
      claim: "any key or ID works, and the caller keeps its options and arguments",
      rule: 8,
      points: 4,
      runs: 20,
      polish: true,
      cases: oddNameCases(MultiLeaderNode),
    },
    mixed.with({
      setup: { isRude: [true] },
      writes: writesAmong("__proto__", "constructor", "9", "10", "a:b"),
      hostileKeys: true,
    }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a node", rule: 8, points: 4, runs: 12, polish: true },
    // Without cursors, because an unchanged one may be handed back as it came.
    mixed
      .only("put", "ship", "values")
      .with({ writes: { ship: [8, ["a", "B"], ["B", "a"]] }, maxSteps: 20 }),
    nodes,
  );

  check.refuses(
    "bad-input",
    { claim: "an empty id is a RangeError", rule: 9, points: 2, polish: true },
    {
      given: () => ({ MultiLeaderNode }),
      RangeError: [construct("MultiLeaderNode", { id: "", clock: { now: () => 0 } })],
    },
  );
});
