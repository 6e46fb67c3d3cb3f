import type { Setup, Store } from "./cache.ts";

/** An LRU cache that is right only if calls never overlap. Each kata adds its own `set`. */
export class NaiveCache {
  protected readonly store: Store;
  protected readonly capacity: number;
  /** Least recently used first. */
  protected readonly values = new Map<string, unknown>();

  constructor({ store, capacity }: Setup & { store: Store }) {
    this.store = store;
    this.capacity = capacity;
  }

  get size(): number {
    return this.values.size;
  }

  async get(key: string): Promise<unknown> {
    const value = this.values.has(key) ? this.peek(key) : await this.store.read(key);
    if (value !== undefined) this.use(key, value);
    return value;
  }

  peek(key: string): unknown {
    return this.values.get(key);
  }

  protected use(key: string, value: unknown): void {
    this.values.delete(key);
    this.values.set(key, value);
    if (this.size > this.capacity) this.values.delete(this.victim());
  }

  protected victim(): string {
    return [...this.values.keys()][0]!;
  }
}
