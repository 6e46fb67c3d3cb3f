import { availableParallelism } from "node:os";

/** One process serves the modules of all workers, and each worker may take a gigabyte. */
const MOST_JOBS = 4;

/** Runs jobs in the order of asking, one per core. */
export class JobQueue {
  readonly #width: number;
  readonly #waiting: { readonly slots: number; readonly start: () => void }[] = [];
  #taken = 0;

  constructor(width: number = Math.min(availableParallelism(), MOST_JOBS)) {
    this.#width = width;
  }

  /** A job that is to run `alone` waits for all others to end, and none starts beside it. */
  async run<T>(job: () => Promise<T>, { alone = false } = {}): Promise<T> {
    const slots = alone ? this.#width : 1;
    await new Promise<void>((start) => {
      this.#waiting.push({ slots, start });
      this.#startNext();
    });
    try {
      return await job();
    } finally {
      this.#taken -= slots;
      this.#startNext();
    }
  }

  #startNext(): void {
    while (this.#taken + (this.#waiting[0]?.slots ?? Infinity) <= this.#width) {
      const { slots, start } = this.#waiting.shift()!;
      this.#taken += slots;
      start();
    }
  }
}
