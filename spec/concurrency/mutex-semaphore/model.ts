/** Naive locks: an array of waiters, each with a timer and a listener that are never removed. */
import type * as Stub from "../../../katas/concurrency/mutex-semaphore/stub.ts";

const TIMEOUT = Object.assign(new Error(), { name: "TimeoutError" });

export class NaiveSemaphore {
  available: number;
  /** Called when the rules leave open whether a waiter is granted or gives up. */
  onTie = (): void => {};
  readonly #scheduler: Stub.Scheduler;
  #queue: { weight: number; grant: () => void }[] = [];

  constructor(permits: number, { scheduler }: Stub.LockOptions) {
    this.available = permits;
    this.#scheduler = scheduler!;
  }

  get waiting(): number {
    return this.#queue.length;
  }

  tryAcquire(weight = 1): Stub.Release | null {
    return this.waiting === 0 && weight <= this.available ? this.#take(weight) : null;
  }

  async acquire(
    weight = 1,
    { timeoutMs = Infinity, signal }: Stub.AcquireOptions = {},
  ): Promise<Stub.Release> {
    signal?.throwIfAborted();
    const release = this.tryAcquire(weight);
    if (release !== null) return release;
    if (timeoutMs === 0) throw TIMEOUT;
    const dueMs = this.#scheduler.now() + timeoutMs;
    return await new Promise((resolve, reject) => {
      const grant = (): void => {
        if (signal?.aborted || dueMs === this.#scheduler.now()) this.onTie();
        resolve(this.#take(weight));
      };
      const giveUp = (reason: unknown): void => {
        this.#queue = this.#queue.filter((waiter) => waiter.grant !== grant);
        reject(reason);
        this.#grant();
      };
      this.#queue.push({ weight, grant });
      if (timeoutMs < Infinity) this.#scheduler.after(timeoutMs, () => giveUp(TIMEOUT));
      signal?.addEventListener("abort", () => giveUp(signal.reason));
    });
  }

  #take(weight: number): Stub.Release {
    let held = weight;
    this.available -= held;
    return () => {
      [this.available, held] = [this.available + held, 0];
      this.#grant();
    };
  }

  #grant(): void {
    while (this.#queue[0] && this.#queue[0].weight <= this.available) this.#queue.shift()!.grant();
  }
}

export class NaiveMutex {
  readonly #semaphore: NaiveSemaphore;

  constructor(options: Stub.LockOptions) {
    this.#semaphore = new NaiveSemaphore(1, options);
  }

  get locked(): boolean {
    return this.#semaphore.available === 0;
  }

  acquire = (options?: Stub.AcquireOptions): Promise<Stub.Release> =>
    this.#semaphore.acquire(1, options);
  tryAcquire = (): Stub.Release | null => this.#semaphore.tryAcquire();

  async run(task: () => unknown, options?: Stub.AcquireOptions): Promise<unknown> {
    const release = await this.acquire(options);
    return await (async () => task())().finally(release);
  }
}
