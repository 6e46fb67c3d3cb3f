/** A naive bulkhead: a count and an array, with a timer and a listener for each call that waits. */
import type { BulkheadOptions } from "../../../katas/resilience/bulkhead/stub.ts";

const FULL = Object.assign(new Error(), { name: "BulkheadFullError" });
const TIMEOUT = Object.assign(new Error(), { name: "QueueTimeoutError" });

export class NaiveBulkhead {
  running = 0;
  readonly #options: BulkheadOptions;
  #queue: (() => void)[] = [];
  /** Where the queue begins. `shift` is too slow for a crowd. */
  #head = 0;

  constructor(options: BulkheadOptions) {
    this.#options = options;
  }

  get queued(): number {
    return this.#queue.length - this.#head;
  }

  async run(task: () => unknown, signal?: AbortSignal): Promise<unknown> {
    signal?.throwIfAborted();
    if (this.running < this.#options.maxConcurrent) this.running += 1;
    else await this.#wait(signal);
    try {
      return await task();
    } finally {
      if (this.queued > 0) this.#queue[this.#head++]!();
      else this.running -= 1;
    }
  }

  #wait(signal: AbortSignal | undefined): Promise<void> {
    const { scheduler, maxQueued, maxWaitMs } = this.#options;
    if (this.queued === maxQueued) throw FULL;
    return new Promise((admit, reject) => {
      const leave = (error: unknown): void => {
        this.#queue = this.#queue.filter((other, i) => i < this.#head || other !== admit);
        reject(error);
      };
      this.#queue.push(admit);
      if (maxWaitMs < Infinity) scheduler.after(maxWaitMs, () => leave(TIMEOUT));
      signal?.addEventListener("abort", () => leave(signal.reason));
    });
  }
}
