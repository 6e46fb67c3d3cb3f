/**
 * Everything that touches a key takes its turn on that key, the backfill included. So between turns, a key
 * is equal in both stores, dirty, or not yet reached by the scan. That holds until the cutover, after which
 * only the new store is written.
 */
import type { MigratorOptions, Store } from "../../../katas/databases/data-migration/stub.ts";

export class Migrator {
  readonly #options: MigratorOptions;
  readonly #turns = new Map<string, Promise<unknown>>();
  readonly #dirty = new Set<string>();
  #isScanned = false;
  #isSwitched = false;

  constructor(options: MigratorOptions) {
    this.#options = { ...options };
  }

  get(key: string): Promise<string | undefined> {
    const { from, to } = this.#options;
    return this.#inTurn(key, () => (this.#isSwitched ? to : from).get(key));
  }

  set(key: string, value: string): Promise<void> {
    return this.#inTurn(key, () => this.#write(key, value));
  }

  delete(key: string): Promise<void> {
    return this.#inTurn(key, () => this.#write(key, undefined));
  }

  async backfill(): Promise<void> {
    const { from, batch } = this.#options;
    let after: string | null = null;
    while (!this.#isScanned) {
      const rows = await from.scan(after, batch);
      for (const [key] of rows) {
        await this.#inTurn(key, () => this.#copy(key));
        after = key;
      }
      this.#isScanned = rows.length < batch;
    }
    for (const key of this.#dirty) await this.#inTurn(key, () => this.#copy(key));
  }

  cutover(): boolean {
    this.#isSwitched ||= this.#isScanned && this.#dirty.size === 0 && this.#turns.size === 0;
    return this.#isSwitched;
  }

  async #write(key: string, value: string | undefined): Promise<void> {
    const { from, to } = this.#options;
    if (this.#isSwitched) return put(to, key, value);
    await put(from, key, value);
    await put(to, key, value).catch(() => this.#dirty.add(key));
  }

  async #copy(key: string): Promise<void> {
    const { from, to } = this.#options;
    await put(to, key, await from.get(key));
    this.#dirty.delete(key);
  }

  #inTurn<T>(key: string, work: () => Promise<T>): Promise<T> {
    const previous = this.#turns.get(key) ?? Promise.resolve();
    const turn = previous.then(work, work).finally(() => {
      if (this.#turns.get(key) === turn) this.#turns.delete(key);
    });
    this.#turns.set(key, turn);
    return turn;
  }
}

function put(store: Store, key: string, value: string | undefined): Promise<void> {
  return value === undefined ? store.delete(key) : store.set(key, value);
}
