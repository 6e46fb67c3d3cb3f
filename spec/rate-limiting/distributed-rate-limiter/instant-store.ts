import type * as Stub from "../../../katas/rate-limiting/distributed-rate-limiter/stub.ts";

/** Answers at once, from memory. Nothing expires, so stay within a window. */
export class InstantStore implements Stub.CounterStore {
  readonly #counters = new Map<string, number>();

  async get(key: string): Promise<number | undefined> {
    return this.#counters.get(key);
  }

  async set(key: string, value: number): Promise<void> {
    this.#counters.set(key, value);
  }

  async incrBy(key: string, amount: number): Promise<number> {
    const sum = (this.#counters.get(key) ?? 0) + amount;
    this.#counters.set(key, sum);
    return sum;
  }

  async compareAndSet(key: string, expected: number | undefined, next: number): Promise<boolean> {
    if (this.#counters.get(key) !== expected) return false;
    this.#counters.set(key, next);
    return true;
  }
}
