import { TimerQueue, type Timer } from "../../kit/timer-queue.ts";
import { afterMicrotasks } from "../host.ts";

const SETTLED = Promise.resolve();

/**
 * Virtual time for code that uses promises. After an event that wakes such code, every microtask runs
 * before the next event, so the number of `await`s in a design changes nothing.
 */
export class EventLoop {
  nowMs: number;
  readonly #timers = new TimerQueue();
  #isAwake = true;
  #isPaused = false;
  #awaited: Promise<unknown>[] = [];

  constructor(nowMs: number) {
    this.nowMs = nowMs;
  }

  after(delayMs: number, event: () => void): Timer {
    return this.#timers.add(this.nowMs + delayMs, event);
  }

  cancel(timer: Timer): void {
    this.#timers.delete(timer);
  }

  /** Says that the current event may have settled a promise. */
  wake(): void {
    this.#isAwake = true;
  }

  /** Time stands still until this real work is done. */
  waitFor(work: Promise<unknown>): void {
    this.#awaited.push(work);
  }

  /** Ends `run` after the current event. */
  pause(): void {
    this.#isPaused = true;
  }

  /** Whether the last `run` was ended by `pause`. */
  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** When the next event is due. Infinity if there is none. */
  get nextMs(): number {
    return this.#timers.first?.dueMs ?? Infinity;
  }

  /** Runs events until `pause`, or until none is due by `untilMs`. */
  run(untilMs = Infinity): Promise<void> {
    this.#isPaused = false;
    return new Promise((resolve, reject) => {
      const proceed = (): void => {
        try {
          this.#runSilentEvents(untilMs);
        } catch (error) {
          return reject(error);
        }
        if (!this.#isAwake && this.#awaited.length === 0) return resolve();
        this.#isAwake = false;
        const ready = this.#awaited.length === 0 ? SETTLED : Promise.all(this.#awaited.splice(0));
        ready.then(queueTick, reject);
      };
      const queueTick = (): void => afterMicrotasks(proceed);
      proceed();
    });
  }

  #runSilentEvents(untilMs: number): void {
    while (!this.#isAwake && !this.#isPaused && this.#awaited.length === 0) {
      const next = this.#timers.first;
      if (next === undefined || next.dueMs > untilMs) return;
      this.#timers.delete(next);
      this.nowMs = next.dueMs;
      next.callback();
    }
  }
}
