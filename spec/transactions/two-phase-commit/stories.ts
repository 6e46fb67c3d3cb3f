/** Scenarios built around one specific failure. */
import { scenario, type ScenarioBuilder } from "kata/harness";
import type { Request } from "../../../katas/transactions/two-phase-commit/stub.ts";
import { HEAL_MS, HEALING, withLastBegin, type Refusals } from "./inputs.ts";

type Story = ScenarioBuilder<Request, Refusals>;

const begin = (tx: string): Request => ({ type: "begin", tx });
const BURST = Array.from({ length: 300 }, (_, i) => begin(`t${i}`));
const LARGE = { events: 200_000, pending: 20_000, atOnce: 20_000 };

const cluster = (nodes: number): Story => scenario(nodes, { healAt: HEAL_MS, setup: [] });
const begun = (nodes: number): Story => cluster(nodes).request(10, "n0", begin("t1"));
const thenRecovers = (story: Story): Story =>
  withLastBegin(scenario(story, { settle: HEALING.settle }));

/** n0 has written the commit and told n1. Then it is gone for 2 s, and n2 can only ask. */
export const blocked = begun(3).crashOn("n0", "send", { nth: 2, forMs: 2_000 });

/** A transaction that commits and one that n2 refuses. A client asks again later. */
export const bothOutcomes = [[], ["t1 n2"]].map((setup) =>
  thenRecovers(scenario(begun(3), { setup }).request(1_000, "n0", begin("t1"))),
);

export const disagreements = [
  // The decision is lost on its way, and then n0 restarts.
  begun(2).drop("n0", "n1", { nth: 1 }).crash("n0", { at: 60, forMs: 1 }),
  // The only vote arrives after the timeout.
  begun(2).delay("n1", "n0", { byMs: 350 }),
  // n1 asks while n0 waits for n2.
  begun(3).delay("n0", "n2", { byMs: 150 }),
  // The first attempt times out, and a second would succeed.
  begun(2).drop("n0", "n1").drop("n0", "n1", { nth: 1 }).request(1_000, "n0", begin("t1")),
  blocked,
];

export const inDoubt = [
  thenRecovers(blocked),
  // Two more clients begin another transaction during the first vote.
  thenRecovers(begun(3).requests(12, "n0", [begin("t2"), begin("t2")])),
  // Everybody restarts while 300 votes are on their way.
  thenRecovers(
    scenario(cluster(2), { limits: LARGE })
      .requests(0, "n0", BURST)
      .crash("all", { at: 12, forMs: 50 }),
  ),
];

/** 300 transactions overlap. A minute later, a client repeats the first and another begins a new one. */
export const busyThenLate = scenario(cluster(3), {
  healAt: 61_000,
  profile: { base: 20 },
  limits: LARGE,
})
  .requests(0, "n0", BURST)
  .requests(60_000, "n0", [begin("t0"), begin("t300")]);
