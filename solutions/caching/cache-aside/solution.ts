import type { CacheAsideOptions } from "../../../katas/caching/cache-aside/stub.ts";

interface Entry<V> {
  readonly value: V | undefined;
  readonly staleAt: number;
  readonly goneAt: number;
}

/*
 * Idea: one map holds results, and another the promise of each running load, which all callers
 * share. Being in that second map is also the load's permission to cache its result: invalidate
 * takes it out, so the load is neither joined nor stored afterward.
 *
 * Cost: amortized O(1) per call.
 * Invariant: every entry and every load in the maps began after the last invalidate of its key.
 */
export class CacheAside<V> {
  readonly #options: Required<CacheAsideOptions<V>>;
  readonly #entries = new Map<string, Entry<V>>();
  readonly #loads = new Map<string, Promise<V | undefined>>();
  #storesUntilSweep = 0;

  constructor({ clock, load, ttlMs, staleMs = 0, negativeTtlMs = 0 }: CacheAsideOptions<V>) {
    checkInteger("ttlMs", ttlMs, 1);
    checkInteger("staleMs", staleMs, 0);
    checkInteger("negativeTtlMs", negativeTtlMs, 0);
    this.#options = { clock, load, ttlMs, staleMs, negativeTtlMs };
  }

  async get(key: string): Promise<V | undefined> {
    const entry = this.#usable(key);
    if (entry === undefined) return this.#sharedLoad(key);
    // Nobody waits for a refresh, so its failure has to be handled here.
    if (this.#options.clock.now() >= entry.staleAt) this.#sharedLoad(key).catch(() => {});
    return entry.value;
  }

  peek(key: string): V | undefined {
    return this.#usable(key)?.value;
  }

  invalidate(key: string): void {
    this.#entries.delete(key);
    this.#loads.delete(key);
  }

  #usable(key: string): Entry<V> | undefined {
    const entry = this.#entries.get(key);
    return entry !== undefined && this.#options.clock.now() < entry.goneAt ? entry : undefined;
  }

  #sharedLoad(key: string): Promise<V | undefined> {
    const running = this.#loads.get(key);
    if (running !== undefined) return running;
    const isCurrent = (): boolean => this.#loads.get(key) === loading;
    const loading: Promise<V | undefined> = this.#callLoader(key)
      .then((value) => {
        if (isCurrent()) this.#store(key, value);
        return value;
      })
      .finally(() => {
        if (isCurrent()) this.#loads.delete(key);
      });
    this.#loads.set(key, loading);
    return loading;
  }

  /** Async, so that a loader that throws becomes a rejection. */
  async #callLoader(key: string): Promise<V | undefined> {
    return this.#options.load(key);
  }

  #store(key: string, value: V | undefined): void {
    const { clock, ttlMs, staleMs, negativeTtlMs } = this.#options;
    const staleAt = clock.now() + (value === undefined ? negativeTtlMs : ttlMs);
    const goneAt = value === undefined ? staleAt : staleAt + staleMs;
    this.#entries.set(key, { value, staleAt, goneAt });
    this.#storesUntilSweep -= 1;
    if (this.#storesUntilSweep <= 0) this.#sweep();
  }

  #sweep(): void {
    for (const key of this.#entries.keys()) {
      if (this.#usable(key) === undefined) this.#entries.delete(key);
    }
    this.#storesUntilSweep = this.#entries.size;
  }
}

function checkInteger(name: string, value: number, min: number): void {
  if (Number.isInteger(value) && value >= min) return;
  throw new RangeError(`${name} must be an integer >= ${min}, got ${value}`);
}
