/** Budgets of cap-store, for PC/EC only: right designs of the PA modes gossip very differently. */
import { calm, defineBench, simulate, type PlannedOp, type Run } from "kata/harness";
import type * as Stub from "../../../katas/replication/cap-store/stub.ts";
import { optionsOf, type Setup } from "./cluster.ts";

const NODES = 5;

const OPS = Array.from({ length: 200 }, (_, i): PlannedOp<Stub.Request> => {
  const key = `k${i % 3}`;
  const req: Stub.Request = i % 2 === 1 ? { op: "get", key } : { op: "put", key, value: `v${i}` };
  return { at: 40 * Math.floor(i / NODES), client: i % NODES, node: (i * 7) % NODES, req };
});

const SCENARIO = calm<Stub.Request, Setup>({
  nodes: NODES,
  setup: { mode: "PC/EC" },
  lengthMs: 2_500,
  ops: OPS,
});

function run({ createNode }: typeof Stub, ops = OPS): Run {
  return simulate({ ...SCENARIO, ops }, createNode, { options: optionsOf(SCENARIO) });
}

export const bench = defineBench<typeof Stub>("cap-store", {
  workloads: [
    {
      id: "calm-run",
      rule: 8,
      what: "20 PC/EC requests on 5 nodes",
      maxRatio: 30,
      setup: (subject) => () => run(subject, OPS.slice(0, 20)),
    },
  ],
  counts: [
    {
      id: "messages",
      rule: 8,
      what: "messages for 200 PC/EC requests",
      maxRatio: 1.3,
      run: (subject, counter) => counter.add("messages", run(subject).stats.sent),
    },
  ],
});
