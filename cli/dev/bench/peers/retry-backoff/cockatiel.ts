import { ExponentialBackoff, handleAll, retry } from "cockatiel";
import type { Contest } from "../contest.ts";
import type * as Stub from "../../../../../katas/resilience/retry-backoff/stub.ts";

export const note = "it waits on real timers, so only calls that need no retry are compared";

const CALLS = 500;
const operation = (): Promise<number> => Promise.resolve(1);

export const contests: Contest<typeof Stub>[] = [
  {
    id: "happy-path",
    what: `${CALLS} calls that succeed at once`,
    reference: ({ Retrier }) => {
      const scheduler = { now: () => 0, after: () => () => {} };
      const limits = { maxAttempts: 4, baseMs: 100, capMs: 1_000 };
      const retrier = new Retrier({ scheduler, random: { next: Math.random }, ...limits });
      return async () => {
        for (let i = 0; i < CALLS; i += 1) await retrier.run(operation);
      };
    },
    peer: () => {
      const policy = retry(handleAll, { maxAttempts: 3, backoff: new ExponentialBackoff() });
      return async () => {
        for (let i = 0; i < CALLS; i += 1) await policy.execute(operation);
      };
    },
  },
];
