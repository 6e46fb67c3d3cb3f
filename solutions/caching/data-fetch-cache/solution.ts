import type { QueryCacheOptions } from "../../../katas/caching/data-fetch-cache/stub.ts";

interface Entry<Value> {
  layers: { value: Value }[];
  staleAtMs: number;
  saving: number;
  loading?: Promise<Value>;
}

/*
 * Idea: edits are layers on top of the confirmed value, and the top layer is visible.
 *
 * Cost: read is O(1), and an edit is linear in the key's pending edits.
 * Invariant: all layers above the first are pending, and while a key is being saved, no load of
 * that key starts and the result of an earlier load is ignored.
 */
export class QueryCache<Value> {
  readonly #options: QueryCacheOptions<Value>;
  readonly #entries = new Map<string, Entry<Value>>();

  constructor(options: QueryCacheOptions<Value>) {
    const { staleMs } = options;
    if (!Number.isInteger(staleMs) || staleMs < 0) throw new RangeError("bad staleMs");
    this.#options = { ...options };
  }

  read(key: string): Value | undefined {
    const entry = this.#entry(key);
    const isStale = this.#options.clock.now() >= entry.staleAtMs;
    if (isStale && !entry.loading && entry.saving === 0) void this.#refresh(key, entry);
    return entry.layers.at(-1)?.value;
  }

  invalidate(key: string): void {
    this.#entry(key).staleAtMs = -Infinity;
    delete this.#entry(key).loading;
  }

  async mutate(key: string, value: Value): Promise<void> {
    const entry = this.#entry(key);
    const edit = { value };
    this.invalidate(key);
    entry.saving += 1;
    this.#show(key, [...entry.layers, edit]);
    try {
      await this.#options.save(key, value);
      // The edit is already gone if a newer one was saved first.
      entry.layers = entry.layers.slice(Math.max(0, entry.layers.indexOf(edit)));
    } catch (error) {
      const others = entry.layers.filter((layer) => layer !== edit);
      this.#show(key, others);
      throw error;
    } finally {
      entry.saving -= 1;
    }
  }

  async #refresh(key: string, entry: Entry<Value>): Promise<void> {
    const loading = this.#options.load(key);
    entry.loading = loading;
    const [outcome] = await Promise.allSettled([loading]);
    if (entry.loading !== loading) return;
    delete entry.loading;
    if (outcome.status === "rejected") return;
    entry.staleAtMs = this.#options.clock.now() + this.#options.staleMs;
    this.#show(key, [{ value: outcome.value }]);
  }

  #show(key: string, layers: { value: Value }[]): void {
    const entry = this.#entry(key);
    const [before, after] = [entry.layers.at(-1)?.value, layers.at(-1)?.value];
    entry.layers = layers;
    if (before !== after) this.#options.onChange(key, after);
  }

  #entry(key: string): Entry<Value> {
    const entry = this.#entries.get(key) ?? { layers: [], staleAtMs: -Infinity, saving: 0 };
    this.#entries.set(key, entry);
    return entry;
  }
}
