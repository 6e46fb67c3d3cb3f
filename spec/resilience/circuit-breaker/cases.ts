/** Worked cases for `circuit-breaker`: sizes and values that its generators do not reach. */
import { awkward, equal, holds, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/resilience/circuit-breaker/stub.ts";
import { SIMPLE } from "./inputs.ts";

type Subject = Pick<typeof Stub, "CircuitBreaker">;

export function windowCases({ CircuitBreaker }: Subject): WorkedCases {
  return {
    "a large window is full of successes, and then every call fails": () => {
      for (const [windowSize, sixteenths] of [
        [98, 8],
        [1_601, 1],
        [784, 15],
        [130_001, 9],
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
    "in a window of 2, a call fails, and a permit from before 12,000 ignored calls fails 40 days later":
      () => {
        const clock = new VirtualClock();
        const breaker = new CircuitBreaker({ ...SIMPLE, clock, windowSize: 2, minimumCalls: 2 });
        const slow = breaker.tryAcquire();
        for (const _ of upTo(awkward.PAST_CAPS.batch)) breaker.tryAcquire()?.ignore();
        breaker.tryAcquire()?.failure();
        clock.set(awkward.PAST_CAPS.ms);
        equal(breaker.state, "closed", "the state after one failure");
        slow?.failure();
        equal(breaker.state, "open", "the state after both failures");
      },
  };
}

export function probeCases({ CircuitBreaker }: Subject): WorkedCases {
  return {
    "a half-open breaker has 70,000 probe slots, and every probe succeeds": () => {
      const [clock, halfOpenCalls] = [new VirtualClock(), awkward.PAST_CAPS.entries];
      const breaker = new CircuitBreaker({ ...SIMPLE, clock, halfOpenCalls });
      breaker.tryAcquire()?.failure();
      clock.set(SIMPLE.openMs);
      const last = breaker.tryAcquire();
      for (const i of upTo(halfOpenCalls - 1)) {
        const probe = breaker.tryAcquire();
        holds(probe !== null, `tryAcquire() after ${i + 1} probes`, "a permit", "null");
        probe?.success();
      }
      equal(
        [breaker.state, breaker.tryAcquire()],
        ["half-open", null],
        "[state, tryAcquire()] while the last probe is running",
      );
      last?.success();
      equal(breaker.state, "closed", "the state after the last probe");
    },
  };
}

export function lateCases({ CircuitBreaker }: Subject): WorkedCases {
  return {
    "a permit fails after the breaker has opened and closed 65,536 times": () => {
      const clock = new VirtualClock();
      const breaker = new CircuitBreaker({ ...SIMPLE, clock });
      const late = breaker.tryAcquire();
      for (const i of upTo(65_536)) {
        breaker.tryAcquire()?.failure();
        clock.set((i + 1) * SIMPLE.openMs);
        breaker.tryAcquire()?.success();
      }
      late?.failure();
      equal(breaker.state, "closed", "the state");
    },
  };
}
