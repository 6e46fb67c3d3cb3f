/** Budgets of gossip-broadcast: messages, bytes and time of calm runs. */
import { calm, defineBench, simulate, type PlannedOp, type Run } from "kata/harness";
import type * as Stub from "../../../katas/consensus/gossip-broadcast/stub.ts";
import { optionsOf, type Topology } from "./topologies.ts";

/** Broadcasts that rotate through the nodes and clients. */
function broadcasts(
  count: number,
  { nodes, clients, everyMs }: { nodes: number; clients: number; everyMs: number },
): PlannedOp<Stub.Request>[] {
  return Array.from({ length: count }, (_, i) => {
    // Far apart, so they cannot be compressed into ranges.
    const value = (i - (count >> 1)) * 4_294_967_311 + i;
    return {
      at: i * everyMs,
      client: i % clients,
      node: i % nodes,
      req: { type: "broadcast", value },
    };
  });
}

function run(
  { createNode }: typeof Stub,
  spec: { nodes: number; setup: Topology; lengthMs: number; ops: PlannedOp<Stub.Request>[] },
): Run {
  const scenario = { ...calm<Stub.Request, Topology>(spec), limits: { events: 200_000 } };
  return simulate(scenario, createNode, { options: optionsOf(spec), clients: 1 });
}

const COMPLETE = {
  nodes: 9,
  setup: "complete",
  lengthMs: 5_000,
  ops: broadcasts(30, { nodes: 9, clients: 5, everyMs: 100 }),
} as const;
const BRIEF = { ...COMPLETE, lengthMs: 600, ops: COMPLETE.ops.slice(0, 5) };
const LOADED_MS = 10_000;
const LOADED = {
  nodes: 2,
  setup: "line",
  ops: broadcasts(1_600, { nodes: 2, clients: 40, everyMs: 0 }),
} as const;

export const bench = defineBench<typeof Stub>("gossip-broadcast", {
  workloads: [
    {
      id: "calm-run",
      rule: 9,
      what: "spreading 5 values among 9 fully connected nodes",
      maxRatio: 30,
      setup: (subject) => () => run(subject, BRIEF),
    },
  ],
  counts: [
    {
      id: "messages",
      rule: 9,
      what: "messages to spread 30 values",
      maxRatio: 4,
      run: (subject, counter) => counter.add("messages", run(subject, COMPLETE).stats.sent),
    },
    {
      id: "bytes",
      rule: 9,
      what: "bytes to spread 30 values",
      maxRatio: 4,
      run: (subject, counter) => counter.add("bytes", run(subject, COMPLETE).stats.bytes),
    },
    {
      id: "quiet-bytes",
      rule: 9,
      what: "bytes between two idle nodes holding 1,600 values",
      maxRatio: 4,
      run: (subject, counter) => {
        const [before, after] = [LOADED_MS, 2 * LOADED_MS].map((lengthMs) => {
          return run(subject, { ...LOADED, lengthMs }).stats.bytes;
        });
        counter.add("bytes", (after ?? 0) - (before ?? 0));
      },
    },
  ],
});
