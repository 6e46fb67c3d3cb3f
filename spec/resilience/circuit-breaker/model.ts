/** The naive breaker that attempts are compared with. */
import type * as Stub from "../../../katas/resilience/circuit-breaker/stub.ts";
import type { Outcome } from "./driver.ts";

/** Logs the whole period, and rescans the log for every decision. */
export class NaiveBreaker implements Stub.CircuitBreaker {
  readonly #options: Stub.BreakerOptions;
  #period = {
    state: "closed" as Stub.BreakerState,
    fromMs: 0,
    ends: [] as (Outcome | undefined)[],
  };
  #log: Outcome[] = [];
  #latestMs = 0;

  constructor(options: Stub.BreakerOptions) {
    this.#options = { ...options };
  }

  get state(): Stub.BreakerState {
    const isDue = this.#nowMs() >= this.#period.fromMs + this.#options.openMs;
    if (this.#period.state === "open" && isDue) this.#turn("half-open");
    return this.#period.state;
  }

  tryAcquire(): Stub.Permit | null {
    const { state } = this;
    const period = this.#period;
    const probes = period.ends.filter((end) => end !== "ignore").length;
    if (state === "open") return null;
    if (state === "half-open" && probes >= this.#options.halfOpenCalls) return null;
    const place = period.ends.push(undefined) - 1;
    const settle = (outcome: Outcome) => (): void => {
      if (period.ends[place] !== undefined) return;
      period.ends[place] = outcome;
      if (period === this.#period && outcome !== "ignore") this.#record(outcome);
    };
    return { success: settle("success"), failure: settle("failure"), ignore: settle("ignore") };
  }

  #record(outcome: Outcome): void {
    const { windowSize, minimumCalls, failureThreshold, halfOpenCalls } = this.#options;
    this.#log.push(outcome);
    if (this.#period.state === "half-open") {
      if (outcome === "failure") this.#turn("open");
      else if (this.#log.length === halfOpenCalls) this.#turn("closed");
      return;
    }
    const window = this.#log.slice(-windowSize);
    const rate = window.filter((end) => end === "failure").length / window.length;
    if (window.length >= minimumCalls && rate >= failureThreshold) this.#turn("open");
  }

  #nowMs(): number {
    return (this.#latestMs = Math.max(this.#latestMs, this.#options.clock.now()));
  }

  #turn(to: Stub.BreakerState): void {
    const from = this.#period.state;
    this.#period = { state: to, fromMs: this.#nowMs(), ends: [] };
    this.#log = [];
    this.#options.onStateChange?.(from, to);
  }
}
