/** Runs a scenario on nodes that share a simulated store, and records every request. */
import { call, holds, stringify } from "kata/harness";
import { play, type Stage } from "kata/harness/async";
import type * as Stub from "../../../katas/rate-limiting/distributed-rate-limiter/stub.ts";
import { SimulatedStore, type Fate, type StoreCall } from "./store.ts";

export interface Setup {
  readonly limit: number;
  readonly windowMs: number;
  readonly onStoreError: "allow" | "deny";
}

export interface PlannedRequest {
  readonly node: number;
  readonly key: string;
  /** "rest": what is left of the limit at that time, or 1. */
  readonly cost: number | "rest";
  /** From the start of its burst, in windows. */
  readonly after?: number;
}

/** Requests that do not wait for each other. */
export interface Burst {
  /** By default a burst starts when the previous one is answered; this skips to a later window. */
  readonly windowsLater?: number;
  readonly requests: readonly PlannedRequest[];
}

export interface Scenario {
  readonly setup: Setup;
  readonly bursts: readonly Burst[];
  readonly fates?: readonly Fate[];
  readonly picks?: readonly number[];
}

/** A request that was answered. */
export interface Answered {
  readonly node: number;
  readonly key: string;
  readonly cost: number;
  readonly calledMs: number;
  readonly answeredMs: number;
  /** A copy, taken when the promise settled. */
  readonly decision: Stub.Decision;
  readonly returnedDecision: Stub.Decision;
  readonly storeCalls: readonly StoreCall[];
  /** Positions in the sequence of all request starts and ends. */
  readonly began: number;
  readonly ended: number;
  /** `n0 tryAcquire("a", 2) at 5 ms`. */
  readonly label: string;
}

/** Plays a scenario on nodes of the subject, and judges the requests, in the order of their calls. */
export async function playOut(
  { DistributedRateLimiter }: typeof Stub,
  { setup, bursts, fates = [], picks = [] }: Scenario,
  judge: (all: readonly Answered[]) => void,
): Promise<void> {
  const { limit, windowMs } = setup;
  const script = async (stage: Stage): Promise<void> => {
    const { scheduler, calls, story } = stage;
    const store = new SimulatedStore(stage, { fates, windowMs });
    const answered: Answered[] = [];
    let moments = 0;
    const nodes = new Map<number, Stub.DistributedRateLimiter>();
    /** The store calls of each node's latest request; exact unless its requests overlap. */
    const storeCallsOf = new Map<number, StoreCall[]>();
    const nodeOf = (node: number): Stub.DistributedRateLimiter => {
      const known = nodes.get(node);
      if (known !== undefined) return known;
      const seen = store.seenBy(`n${node}`, (it) => storeCallsOf.get(node)?.push(it));
      const made = new DistributedRateLimiter({ store: seen, clock: scheduler, ...setup });
      nodes.set(node, made);
      return made;
    };
    const wait = async (ms: number): Promise<void> => {
      if (ms > 0) await new Promise<void>((resolve) => scheduler.after(ms, resolve));
    };
    const ask = async ({ node, key, cost: wanted, after = 0 }: PlannedRequest): Promise<void> => {
      await wait(Math.floor(after * windowMs));
      const calledMs = scheduler.now();
      const fromMs = calledMs - (calledMs % windowMs);
      const before = answered.filter((one) => one.key === key && one.calledMs >= fromMs);
      const cost = wanted === "rest" ? Math.max(limit - costAllowed(before), 1) : wanted;
      // Even nodes rely on the default cost.
      const args: [string, number?] = cost === 1 && node % 2 === 0 ? [key] : [key, cost];
      const text = `n${node} ${call("tryAcquire", ...args).text}`;
      const label = `${text} at ${calledMs} ms`;
      const storeCalls: StoreCall[] = [];
      storeCallsOf.set(node, storeCalls);
      const began = (moments += 1);
      story.push(`at ${calledMs} ms: ${text}`);
      const made = await calls.start(label, () => nodeOf(node).tryAcquire(...args));
      const ended = (moments += 1);
      const answeredMs = scheduler.now();
      const result =
        made.state === "threw" ? `rejects: ${String(made.error)}` : summarize(made.value);
      story.push(`at ${answeredMs} ms: ${text} -> ${result}`);
      holds(typeof made.value === "object" && made.value !== null, label, "a decision", result);
      const decision = made.value as Stub.Decision;
      answered.push({
        node,
        key,
        cost,
        calledMs,
        answeredMs,
        storeCalls,
        began,
        ended,
        label,
        decision: { ...decision },
        returnedDecision: decision,
      });
    };
    let broken: unknown;
    const playBursts = async (): Promise<void> => {
      for (const { windowsLater = 0, requests } of bursts) {
        const nowMs = scheduler.now();
        if (windowsLater > 0) await wait(windowsLater * windowMs - (nowMs % windowMs));
        await Promise.all(requests.map(ask));
      }
    };
    void playBursts().catch((error: unknown) => {
      broken = error;
    });
    await stage.idle();
    if (broken !== undefined) throw broken as Error;
    if (calls.pending.length > 0) return;
    judge(answered.toSorted((a, b) => a.began - b.began));
  };
  await play(script, { picks });
}

function summarize(value: unknown): string {
  if (typeof value !== "object" || value === null) return stringify(value);
  const { allowed, remaining, retryAfterMs, degraded } = value as Stub.Decision;
  const wait = allowed === true ? "" : `, retry after ${retryAfterMs} ms`;
  const how = degraded === true ? ", degraded" : "";
  return `${allowed === true ? "allowed" : "denied"}, ${remaining} left${wait}${how}`;
}

/** The cost that passed and was counted. */
export function costAllowed(requests: readonly Answered[]): number {
  return requests.reduce((sum, { cost, decision }) => {
    return sum + (decision.allowed && !decision.degraded ? cost : 0);
  }, 0);
}
