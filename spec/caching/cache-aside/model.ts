/** A naive cache: it never forgets a result, and looks at the age of one whenever it is asked. */
import type { CacheAsideOptions } from "../../../katas/caching/cache-aside/stub.ts";

export class NaiveCache {
  readonly #options: CacheAsideOptions<unknown>;
  readonly #results = new Map<string, { value: unknown; atMs: number }>();
  readonly #loads = new Map<string, Promise<unknown>>();

  constructor(options: CacheAsideOptions<unknown>) {
    this.#options = options;
  }

  async get(key: string): Promise<unknown> {
    const state = this.#stateOf(key);
    if (state === "fresh") return this.peek(key);
    const load = this.#loads.get(key) ?? this.#load(key);
    if (state === "gone") return await load;
    load.catch(() => undefined);
    return this.peek(key);
  }

  peek(key: string): unknown {
    return this.#stateOf(key) === "gone" ? undefined : this.#results.get(key)!.value;
  }

  invalidate(key: string): void {
    this.#results.delete(key);
    this.#loads.delete(key);
  }

  #load(key: string): Promise<unknown> {
    const counts = (): boolean => this.#loads.get(key) === load;
    const load: Promise<unknown> = (async () => await this.#options.load(key))()
      .then((value) => {
        if (counts()) this.#results.set(key, { value, atMs: this.#options.clock.now() });
        return value;
      })
      .finally(() => counts() && this.#loads.delete(key));
    this.#loads.set(key, load);
    return load;
  }

  #stateOf(key: string): "fresh" | "stale" | "gone" {
    const { clock, ttlMs, staleMs = 0, negativeTtlMs = 0 } = this.#options;
    const result = this.#results.get(key);
    if (result === undefined) return "gone";
    const ageMs = clock.now() - result.atMs;
    if (result.value === undefined) return ageMs < negativeTtlMs ? "fresh" : "gone";
    return ageMs < ttlMs ? "fresh" : ageMs < ttlMs + staleMs ? "stale" : "gone";
  }
}
