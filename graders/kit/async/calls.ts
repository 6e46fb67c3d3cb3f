import type { Clock } from "../ports.ts";

/** One call of an async function and its current state. */
export interface Call {
  /** The call as a reader would write it: `c0 acquire()`. */
  readonly label: string;
  readonly startedMs: number;
  /** `pending` until it settles. */
  readonly state: "pending" | "returned" | "threw";
  readonly value?: unknown;
  readonly error?: unknown;
  readonly settledMs?: number;
}

/**
 * Records a spec's calls to async functions, so that calls still pending at the end can be named. A
 * synchronous throw and a rejection are treated the same.
 */
export class Calls {
  readonly #clock: Clock;
  readonly #all: Call[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Every call, in start order. */
  get all(): readonly Call[] {
    return this.#all;
  }

  /** The labels of the calls that have not settled. */
  get pending(): readonly string[] {
    return this.#all.filter((call) => call.state === "pending").map((call) => call.label);
  }

  /** Starts a call. The returned promise resolves when the call settles, and never rejects. */
  async start<T>(label: string, call: () => T | Promise<T>): Promise<Call> {
    const index = this.#all.length;
    this.#all.push({ label, startedMs: this.#clock.now(), state: "pending" });
    try {
      return this.#settle(index, { state: "returned", value: await call() });
    } catch (error) {
      return this.#settle(index, { state: "threw", error });
    }
  }

  #settle(
    index: number,
    outcome: { state: "returned"; value: unknown } | { state: "threw"; error: unknown },
  ): Call {
    const settled = { ...this.#all[index]!, ...outcome, settledMs: this.#clock.now() };
    this.#all[index] = settled;
    return settled;
  }
}
