/** Worked cases for `circuit-breaker`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/resilience/circuit-breaker/stub.ts";

export function windowCases({ CircuitBreaker }: Pick<typeof Stub, "CircuitBreaker">): WorkedCases {
  return {
    "a large window is full of successes, and then every call fails": () => {
      for (const [windowSize, sixteenths] of [
        [98, 8],
        [1_601, 1],
        [784, 15],
        [70_001, 1],
      ] as const) {
        const breaker = new CircuitBreaker({
          clock: new VirtualClock(),
          windowSize,
          minimumCalls: windowSize,
          failureThreshold: sixteenths / 16,
          openMs: 10,
          halfOpenCalls: 1,
        });
        const needed = Math.ceil((windowSize * sixteenths) / 16);
        const among = `failures of ${windowSize}, at a threshold of ${sixteenths}/16`;
        for (const _ of upTo(windowSize)) breaker.tryAcquire()?.success();
        for (const _ of upTo(needed - 1)) breaker.tryAcquire()?.failure();
        equal(breaker.state, "closed", `the state with ${needed - 1} ${among}`);
        breaker.tryAcquire()?.failure();
        equal(breaker.state, "open", `the state with ${needed} ${among}`);
      }
    },
  };
}
