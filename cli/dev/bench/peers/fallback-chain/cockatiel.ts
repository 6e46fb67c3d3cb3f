import { fallback, handleAll, timeout, TimeoutStrategy, wrap } from "cockatiel";
import type * as Stub from "../../../../../katas/resilience/fallback-chain/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "a fallback around a timeout; both sides set real timers";

const CALLS = 200;
const call = (): Promise<number> => Promise.resolve(1);
const scheduler: Stub.Scheduler = {
  now: Date.now,
  after(delayMs, callback) {
    const timer = setTimeout(callback, delayMs);
    return () => clearTimeout(timer);
  },
};

export const contests: Contest<typeof Stub>[] = [
  {
    id: "first-stage-hit",
    what: `${CALLS} runs whose first stage answers`,
    reference: ({ FallbackChain }) => {
      const stages = ["ranker", "popular"].map((name) => ({ name, timeoutMs: 1_000, call }));
      const chain = new FallbackChain({ scheduler, stages, totalMs: 2_000 });
      return async () => {
        for (let i = 0; i < CALLS; i += 1) await chain.run();
      };
    },
    peer: () => {
      const limit = timeout(1_000, { strategy: TimeoutStrategy.Aggressive, abortOnReturn: false });
      const policy = wrap(fallback(handleAll, call), limit);
      return async () => {
        for (let i = 0; i < CALLS; i += 1) await policy.execute(call);
      };
    },
  },
];
