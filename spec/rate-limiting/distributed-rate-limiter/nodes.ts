/** Turns the steps of a timeline into requests to nodes that share a store, and records them for the judges. */
import { holds } from "kata/harness";
import type { Referee, Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/rate-limiting/distributed-rate-limiter/stub.ts";
import { openStore, type StoreCall } from "./store.ts";

export interface Setup {
  readonly limit: number;
  readonly windowMs: number;
  readonly onStoreError: "allow" | "deny";
}

interface Asked {
  readonly node: string;
  readonly key: string;
  readonly cost: number;
  readonly calledMs: number;
  /** Those of its node until the node's next request, so exact unless the two overlap. */
  readonly storeCalls: StoreCall[];
}

export interface Answered extends Asked {
  readonly answeredMs: number;
  /** A copy, taken when the promise settled. */
  readonly decision: Stub.Decision;
  readonly returnedDecision: Stub.Decision;
  /** Positions in the sequence of all starts and ends. */
  readonly began: number;
  readonly ended: number;
  /** `tryAcquire("A", "a", 2) at 5 ms`. */
  readonly label: string;
}
type Judge = (all: readonly Answered[], setup: Setup) => void;

interface Nodes {
  /** In the order of the timeline's requests. */
  readonly asked: (Asked & Partial<Answered>)[];
  readonly tryAcquire: (node: string, key: string, cost?: number) => unknown;
  readonly takeRest: (node: string, key: string) => unknown;
}

/** With `skipsBusy`, a node has one request at a time, so that each store call has a known request. */
export function openNodes(it: typeof Stub, setup: Setup, t: Timeline, skipsBusy = false): Nodes {
  const connect = openStore(t);
  const limiters = new Map<string, Stub.DistributedRateLimiter>();
  const asked: Nodes["asked"] = [];
  const latest = (node: string): Nodes["asked"][number] | undefined =>
    asked.findLast((one) => one.node === node);
  const isSkipped = (node: string): boolean =>
    skipsBusy && asked.some((one) => one.node === node && !one.decision);
  const ask = async (node: string, ...args: [key: string, cost?: number]): Promise<unknown> => {
    const [key, cost = 1] = args;
    const one: Asked = { node, key, cost, calledMs: t.clock.now(), storeCalls: [] };
    asked.push(one);
    if (!limiters.has(node)) {
      const store = connect(node, (call) => latest(node)!.storeCalls.push(call));
      limiters.set(node, new it.DistributedRateLimiter({ ...setup, store, clock: t.clock }));
    }
    const returnedDecision = await limiters.get(node)!.tryAcquire(...args);
    Object.assign(one, {
      returnedDecision,
      decision: { ...returnedDecision },
      answeredMs: t.clock.now(),
    });
    return returnedDecision;
  };
  return {
    asked,
    tryAcquire: (node, ...args) => (isSkipped(node) ? t.skip : ask(node, ...args)),
    takeRest(node, key) {
      if (isSkipped(node)) return t.skip;
      const fromMs = t.clock.now() - (t.clock.now() % setup.windowMs);
      const before = asked.filter((one) => one.key === key && one.calledMs >= fromMs);
      const cost = Math.max(setup.limit - costAllowed(before), 1);
      t.log(`its cost is ${cost}`);
      return ask(node, key, cost);
    },
  };
}

/** The judges see the requests whenever all have ended, because only then are all rivals known. */
export const judgedBy =
  (...judges: Judge[]): Referee<Setup, Nodes> =>
  (setup) => {
    let judgedEvents = 0;
    return ({ subject, requests, settled, running, moved }) => {
      for (const { name, state, outcome, status } of settled)
        holds(
          state === "resolved" && typeof outcome === "object" && outcome !== null,
          name,
          "resolves with a decision",
          status,
        );
      if (settled.length === 0 && !moved) return;
      if (running.length > 0 || requests.some(({ state }) => state === "pending")) return;
      // Only a new request or store call can change what the judges say.
      const events = subject.asked.reduce((sum, { storeCalls }) => sum + 1 + storeCalls.length, 0);
      if (events === judgedEvents) return;
      judgedEvents = events;
      const all = requests.map(({ name, startedAt, settledAt }, i): Answered => {
        const one = subject.asked[i] as Answered;
        return {
          ...one,
          began: startedAt,
          ended: settledAt,
          label: `${name} at ${one.calledMs} ms`,
        };
      });
      for (const judge of judges) judge(all, setup);
    };
  };

/** The cost that passed and was counted. */
export function costAllowed(requests: Readonly<Nodes["asked"]>): number {
  return requests.reduce((sum, { cost, decision }) => {
    return sum + (decision?.allowed && !decision.degraded ? cost : 0);
  }, 0);
}
