/** Budgets of quorum-store: messages, latency and time of calm runs. */
import { calm, defineBench, simulate, type PlannedOp, type Run } from "kata/harness";
import type * as Stub from "../../../katas/replication/quorum-store/stub.ts";
import { optionsOf, type Quorum } from "./cluster.ts";

const NODES = 5;
const CLIENTS = 5;
const KEYS = ["x", "y", "z"];

/** Puts, optionally alternating with gets. */
function requests(count: number, { gets }: { readonly gets: boolean }): PlannedOp<Stub.Request>[] {
  return Array.from({ length: count }, (_, i) => {
    const key = KEYS[i % KEYS.length] ?? "x";
    const isGet = gets && i % 2 === 1;
    const req: Stub.Request = isGet ? { op: "get", key } : { op: "put", key, value: `v${i}` };
    return { at: 40 * Math.floor(i / CLIENTS), client: i % CLIENTS, node: (i * 7) % NODES, req };
  });
}

const run = (
  { createNode }: typeof Stub,
  ops: PlannedOp<Stub.Request>[],
  lengthMs = 6_000,
): Run => {
  const scenario = calm<Stub.Request, Quorum>({ nodes: NODES, lengthMs, ops });
  const limits = { events: 200_000 };
  return simulate({ ...scenario, limits }, createNode, { options: optionsOf(scenario) });
};

/** Without the messages of an idle cluster, which rule 12 allows. */
const messagesFor = (subject: typeof Stub, ops: PlannedOp<Stub.Request>[]): number =>
  Math.max(0, run(subject, ops).stats.sent - run(subject, []).stats.sent);

const PUTS = requests(100, { gets: false });
/** The keys exist and are in sync, so any read repair is wasted. */
const GETS = [
  ...PUTS.slice(0, KEYS.length),
  ...PUTS.map((op): PlannedOp<Stub.Request> => {
    return { ...op, at: op.at + 500, req: { op: "get", key: op.req.key } };
  }),
];
const MIXED = requests(500, { gets: true });

export const bench = defineBench<typeof Stub>("quorum-store", {
  workloads: [
    {
      id: "calm-run",
      rule: 12,
      what: "30 requests on 5 nodes",
      maxRatio: 30,
      setup: (subject) => () => run(subject, MIXED.slice(0, 30), 700),
    },
  ],
  counts: [
    {
      id: "get-messages",
      rule: 12,
      what: "messages for 3 puts, then 100 gets",
      maxRatio: 1.3,
      run: (subject, counter) => counter.add("messages", messagesFor(subject, GETS)),
    },
    {
      id: "put-messages",
      rule: 12,
      what: "messages for 100 puts",
      maxRatio: 1.3,
      run: (subject, counter) => counter.add("messages", messagesFor(subject, PUTS)),
    },
    {
      id: "latency",
      rule: 12,
      what: "total latency of 500 requests",
      maxRatio: 1.2,
      run: (subject, counter) => {
        for (const { calledAt, returnedAt } of run(subject, MIXED).history) {
          counter.add("ms", Math.min(returnedAt, 6_000) - calledAt);
        }
      },
    },
  ],
});
