/** Scenarios built around one specific failure. */
import { scenario, type ScenarioBuilder } from "kata/harness";
import type { Request } from "../../../katas/consensus/gossip-broadcast/stub.ts";
import { ALONE_MS, HEAL_MS, LIMITS, SPREAD_MS } from "./inputs.ts";
import type { Topology } from "./topologies.ts";

type Story = ScenarioBuilder<Request, Topology>;

const LARGE = { events: 200_000, pending: 20_000, atOnce: 20_000 };
const broadcast = (value: number): Request => ({ type: "broadcast", value });
const broadcasts = (count: number): Request[] =>
  Array.from({ length: count }, (_, i) => broadcast(100 + i));

/** Nodes in a line, with a final read at each. */
function line(nodes: number, { readAt = SPREAD_MS, base = 5, limits = LIMITS } = {}): Story {
  const settings = { healAt: HEAL_MS, settle: readAt - HEAL_MS + 200, profile: { base }, limits };
  return scenario<Request, Topology>(nodes, { ...settings, setup: "line" }).request(readAt, "all", {
    type: "read",
  });
}

const seven = (nodes: number, readAt = SPREAD_MS): Story =>
  line(nodes, { readAt }).request(10, "n0", broadcast(7));

/** While they are apart, n0 and n1 each learn values of their own. */
const apart = (first: number[], second: number[]): Story =>
  line(2)
    .partition("n0", { forMs: 200 })
    .requests(0, "n0", first.map(broadcast))
    .requests(0, "n1", second.map(broadcast));

/** n1, the only route to n2, is down during a broadcast. */
export const relayDown = scenario<Request, Topology>(3, { healAt: HEAL_MS, setup: "line" })
  .crash("n1", { forMs: 1_000 })
  .request(10, "n0", broadcast(7));

export const oneHop = seven(2);
export const twoHops = seven(3, ALONE_MS);
export const cutOff = seven(2, ALONE_MS).partition("n0", { forMs: HEAL_MS });

export const losses = [
  seven(3),
  seven(3).crash("n1", { forMs: 1_000 }),
  seven(2).crash("n1", { forMs: HEAL_MS }),
  apart([7], [8]),
  // Hundreds of values pile up behind a partition.
  line(2, { limits: LARGE })
    .partition("n0", { forMs: HEAL_MS })
    .requests(0, "n0", broadcasts(300), { everyMs: 1 }),
];

/** Sets that a weak digest confuses: by their low 32 bits, or by their size, sum and XOR. */
export const lookalikes = [
  apart([7], [7 + 2 ** 32]),
  apart([1, 6], [2, 5]),
  apart([0], []),
  apart([2 ** 31, Number.MAX_SAFE_INTEGER], [-1, Number.MIN_SAFE_INTEGER]),
  // Or by their magnitudes, their joined digits or a rounded sum.
  apart([5], [-5]),
  apart([1, 234], [12, 34]),
  apart([2 ** 53 - 1, 2 ** 53 - 4], [2 ** 53 - 2, 2 ** 53 - 3]),
];

export const repeats = [
  seven(2).duplicate("n0", "n1", { afterMs: 10 }),
  // Minutes later, values are in flight for over 600 ms, so a periodic exchange finds a difference.
  line(2, { readAt: 132_000, base: 30, limits: LARGE })
    .request(0, "n0", broadcast(7))
    .requests(130_000, "n0", broadcasts(25), { everyMs: 25 }),
];

export const reads = [line(2).requests(0, "n0", [100, 2, 0, -1, -10].map(broadcast)), cutOff];

export const idle = [line(2), seven(2), line(7)];
