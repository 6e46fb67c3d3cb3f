/** Sagas in bad weather. A saga's name says where it fails, so that a trace explains itself. */
import fc from "fast-check";
import { arbScenario, scenario, type Scenario } from "kata/harness";
import type { Options, Request } from "../../../katas/transactions/saga-choreography/stub.ts";

type Setup = { flow: string[] };
export type Story = Scenario<Request, Setup>;

const start = (saga: string): Request => ({ type: "start", saga });
const cancel = (saga: string): Request => ({ type: "cancel", saga });
export const failsAt = (saga: string, service: string): boolean => saga.endsWith(`-at-${service}`);

export const optionsOf = ({ setup }: Story): Options => ({
  flow: [...setup!.flow],
  attempt: (saga, service) => (failsAt(saga, service) ? "fail" : "ok"),
});

const SETTLE_MS = 6_000;
const inOrder = (nodes: number): string[] => Array.from({ length: nodes }, (_, i) => `n${i}`);

const request = fc.record({
  type: fc.constantFrom<Request["type"]>("start", "start", "cancel"),
  saga: fc.constantFrom("a", "b", "a", "fails-at-n0", "fails-at-n1", "fails-at-n2", "fails-at-n3"),
});

const weather = arbScenario<Request>({
  nodes: [2, 3, 3, 4, 5],
  profile: { like: "weather", jitter: [0, 300], length: 1_500, settle: SETTLE_MS },
  ops: { request, min: 1, max: 8, clients: 8, within: 600 },
  faults: ["crash", "cut", "hold", "dup"],
  maxFaults: 4,
  maxDown: (nodes) => nodes,
});

export const sagas = fc.tuple(weather, fc.boolean()).map(([drawn, isReversed]): Story => {
  const flow = isReversed ? inOrder(drawn.nodes).toReversed() : inOrder(drawn.nodes);
  const ops = drawn.ops.map((op) => ({ ...op, node: isReversed ? drawn.nodes - 1 : 0 }));
  return { ...drawn, ops, setup: { flow } };
});

const chain = (nodes: number, healAt: number) =>
  scenario<Request, Setup>(nodes, { healAt, settle: SETTLE_MS, setup: { flow: inOrder(nodes) } });

const order = (healAt: number) => chain(3, healAt).request(10, "n0", start("a"));

export const overtaken = order(600).delay("n0", "n1", { byMs: 500 }).request(12, "n0", cancel("a"));

export const crashStories = [
  order(200).request(100, "n0", start("a")).request(150, "n0", cancel("a")),
  order(100).request(22, "n0", cancel("a")),
  chain(3, 100).request(10, "n0", start("fails-at-n2")),
  chain(2, 100).request(10, "n0", cancel("a")).request(80, "n0", start("a")),
];

export const stories = [
  overtaken,
  order(600).delay("n1", "n2", { byMs: 500 }).request(30, "n0", cancel("a")),
  order(600).drop("n0", "n1").request(12, "n0", cancel("a")),
  order(600).drop("n1", "n0"),
  order(600).duplicate("n0", "n1", { afterMs: 400 }).request(22, "n0", cancel("a")),
  order(12_000).request(11_000, "n0", start("b")),
  // Silence is no reason to cancel, however long it lasts.
  order(9_000).partition("n2", { forMs: 8_500 }),
];

const many = Array.from({ length: 300 }, (_, i) => start(`s${i}`));

export const backlog = scenario(chain(2, 500), { limits: { events: 200_000 } })
  .partition("n1", { forMs: 400 })
  .requests(0, "n0", many, { everyMs: 1 });

/** Nothing may be forgotten or given up, even after two minutes. */
export const lateRepeats: Story[] = [start, cancel].map((first) =>
  scenario(chain(2, 130_000), { limits: { events: 200_000 } })
    .request(10, "n0", first("a"))
    .request(129_000, "n0", start("a")),
);
export const longOutage: Story = scenario(chain(2, 130_000), { limits: { events: 200_000 } })
  .partition("n1", { forMs: 129_000 })
  .request(10, "n0", start("a"));

/** Similar names must come back from storage as they went in. */
export const lookalikes: Story = chain(3, 600)
  .partition("n2", { forMs: 500 })
  .requests(10, "n0", ["order", "Order", "order:7", "order/7", "1", "01"].map(start))
  .crash("all", { at: 100, forMs: 50 });

/** The first of 1,100 finished sagas is started again. */
export const longHistory: Story = scenario(chain(2, 2_500), {
  settle: 100,
  limits: { events: 200_000, pending: 20_000 },
  ops: Array.from({ length: 1_101 }, (_, i) => ({
    at: 2 * i,
    client: i % 100,
    node: 0,
    req: start(`s${i % 1_100}`),
  })),
});
