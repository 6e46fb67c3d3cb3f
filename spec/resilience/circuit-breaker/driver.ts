/** Builds the breaker that a script is played on. */
import type { Surroundings } from "kata/harness";
import type * as Stub from "../../../katas/resilience/circuit-breaker/stub.ts";

export type Outcome = keyof Stub.Permit;
export interface Setup extends Omit<Stub.BreakerOptions, "clock" | "onStateChange"> {
  readonly callback?: "logs" | "reads the state" | "throws" | "takes a permit" | "fails a call";
}

class CallbackError extends Error {
  override readonly name = "CallbackError";
}

export function openBreaker(
  { CircuitBreaker }: Pick<typeof Stub, "CircuitBreaker">,
  { callback, ...settings }: Setup,
  { clock, log }: Surroundings,
): object {
  let depth = 0;
  const onStateChange = (from: Stub.BreakerState, to: Stub.BreakerState): void => {
    log(`${from} -> ${to}`);
    if (callback === "throws") throw new CallbackError();
    // A subject that changes state again and again inside its callback must not end the run.
    if (callback === "logs" || depth > 3) return;
    depth += 1;
    log(`${breaker.state} inside`);
    const permit = callback === "reads the state" ? null : breaker.tryAcquire();
    if (callback === "fails a call") permit?.failure();
    depth -= 1;
  };
  const breaker = new CircuitBreaker({ ...settings, clock, ...(callback && { onStateChange }) });
  const permits = new Map<string, Stub.Permit | null>();
  return {
    calls(outcome: Outcome, count: number): string {
      let granted = 0;
      for (; granted < count; granted += 1) {
        const permit = breaker.tryAcquire();
        if (permit === null) break;
        permit[outcome]();
      }
      return `${granted} granted, then ${breaker.state}`;
    },
    tryAcquire(id: string): string {
      permits.set(id, breaker.tryAcquire());
      return permits.get(id) === null ? "refused" : "granted";
    },
    settle(id: string, outcome: Outcome): void {
      permits.get(id)?.[outcome]();
    },
    state: () => breaker.state,
  };
}
