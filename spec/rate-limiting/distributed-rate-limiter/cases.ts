/** Worked cases for `distributed-rate-limiter`, at sizes that its scripts do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/distributed-rate-limiter/stub.ts";
import { InstantStore } from "./instant-store.ts";

const down = (): Promise<never> => Promise.reject(new Error("the store is down"));

export function outageCases({ DistributedRateLimiter }: typeof Stub): WorkedCases {
  return {
    "the store fails 1,100 requests in a row and recovers; then 1,100 new keys ask at once, twice, at a limit of 1":
      async () => {
        let isDown = true;
        const up = new InstantStore();
        const store: Stub.CounterStore = {
          get: (key) => (isDown ? down() : up.get(key)),
          set: (key, value) => (isDown ? down() : up.set(key, value)),
          incrBy: (key, amount) => (isDown ? down() : up.incrBy(key, amount)),
          compareAndSet: (key, old, next) => (isDown ? down() : up.compareAndSet(key, old, next)),
        };
        const node = new DistributedRateLimiter({
          store,
          clock: new VirtualClock(),
          limit: 1,
          windowMs: 100,
          onStoreError: "deny",
        });
        for (const i of upTo(1_100))
          equal(
            (await node.tryAcquire("a")).retryAfterMs,
            1_000,
            `retryAfterMs of request ${i + 1}`,
          );
        isDown = false;
        for (const expected of [true, false]) {
          const decisions = await Promise.all(
            Array.from(upTo(1_100), (i) => node.tryAcquire(`k${i}`)),
          );
          const right = decisions.filter(
            ({ allowed, degraded }) => allowed === expected && !degraded,
          );
          equal(right.length, 1_100, `decisions with allowed ${expected} that are not degraded`);
        }
      },
  };
}
