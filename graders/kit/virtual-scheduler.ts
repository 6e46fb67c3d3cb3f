import type { Scheduler } from "./ports.ts";
import { TimerQueue, type Timer } from "./timer-queue.ts";

const MAX_CALLBACKS = 100_000;

/**
 * A scheduler whose time moves only when it is advanced. `advance` and `runUntilIdle` drain the
 * microtask queue between callbacks, so a promise chain settles at the virtual time that triggered
 * it, however many awaits it has. Code without promises can use `advanceSync`. Setting, canceling
 * and running a timer take O(log n).
 */
export class VirtualScheduler implements Scheduler {
  #nowMs: number;
  readonly #timers = new TimerQueue();
  readonly #drain: () => Promise<void>;

  /**
   * @param drain empties the microtask queue, like the harness's `drainMicrotasks`. Only `advance`
   *   and `runUntilIdle` need it.
   */
  constructor(drain: () => Promise<void> = missingDrain, startMs = 0) {
    this.#drain = drain;
    this.#nowMs = startMs;
  }

  now(): number {
    return this.#nowMs;
  }

  /** The number of pending callbacks. */
  get pending(): number {
    return this.#timers.size;
  }

  /** When the next callback is due, or now if it is late; undefined if none is pending. */
  get nextDueMs(): number | undefined {
    const { first } = this.#timers;
    return first === undefined ? undefined : Math.max(first.dueMs, this.#nowMs);
  }

  after(delayMs: number, callback: () => void): () => void {
    requireDuration("delayMs", delayMs);
    const timer = this.#timers.add(this.#nowMs + delayMs, callback);
    return () => this.#timers.delete(timer);
  }

  /** Advances by `ms` and runs every callback that comes due, including at the end. */
  async advance(ms: number): Promise<void> {
    const endMs = this.#nowMs + ms;
    await this.#drain();
    for (let next = this.#dueBy(endMs); next !== undefined; next = this.#dueBy(endMs)) {
      this.#run(next);
      await this.#drain();
    }
    this.#nowMs = endMs;
  }

  /**
   * Like `advance`, but no promise settles between the callbacks. Throws after `maxCallbacks` to
   * stop a self-renewing timer.
   */
  advanceSync(ms: number, maxCallbacks = MAX_CALLBACKS): void {
    requireDuration("ms", ms);
    const endMs = this.#nowMs + ms;
    for (let ran = 0; ; ran += 1) {
      const next = this.#dueBy(endMs);
      if (next === undefined) break;
      if (ran === maxCallbacks) throw new Error(`${ran} timers ran in one step: do not poll`);
      this.#run(next);
    }
    this.#nowMs = Math.max(this.#nowMs, endMs);
  }

  /** Lets `ms` pass without running any callback. Those that come due run at the next advance. */
  stall(ms: number): void {
    requireDuration("ms", ms);
    this.#nowMs += ms;
  }

  /** Runs until nothing is pending. Throws after `maxCallbacks` to stop a self-renewing timer. */
  async runUntilIdle(maxCallbacks = MAX_CALLBACKS): Promise<void> {
    await this.#drain();
    for (let ran = 0; ; ran += 1) {
      const next = this.#timers.first;
      if (next === undefined) return;
      if (ran === maxCallbacks) throw new Error(`still busy after ${maxCallbacks} callbacks`);
      this.#run(next);
      await this.#drain();
    }
  }

  #dueBy(endMs: number): Timer | undefined {
    const { first } = this.#timers;
    return first !== undefined && first.dueMs <= endMs ? first : undefined;
  }

  #run(timer: Timer): void {
    this.#timers.delete(timer);
    this.#nowMs = Math.max(this.#nowMs, timer.dueMs);
    timer.callback();
  }
}

function requireDuration(name: string, ms: number): void {
  if (!Number.isInteger(ms) || ms < 0) {
    throw new RangeError(`${name} must be an integer >= 0, got ${ms}`);
  }
}

function missingDrain(): never {
  throw new TypeError("use advanceSync, or create the VirtualScheduler with drainMicrotasks");
}
