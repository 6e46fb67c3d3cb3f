/** A naive loader, which searches lists. */
import type { BatchLoaderOptions } from "../../../katas/databases/query-batching/stub.ts";

interface Cell {
  readonly key: unknown;
  readonly promise: Promise<unknown>;
  readonly settle?: (answer: Promise<unknown>) => void;
}

export class NaiveLoader {
  readonly #options: BatchLoaderOptions<unknown, unknown>;
  #known: Cell[] = [];
  #open: Cell[] = [];

  constructor(options: BatchLoaderOptions<unknown, unknown>) {
    this.#options = options;
  }

  load(key: unknown): Promise<unknown> {
    const { scheduler, windowMs = 0, maxBatchSize = 100, cache = true } = this.#options;
    const [known, open] = [this.#find(this.#known, key), this.#open];
    if (known) return known.promise;
    if (open.length === 0) scheduler.after(windowMs, () => open === this.#open && this.#send());
    let settle!: (answer: Promise<unknown>) => void;
    const cell = this.#find(open, key) ?? {
      key,
      promise: new Promise((it) => (settle = it)),
      settle,
    };
    if (!open.includes(cell)) open.push(cell);
    if (cache) this.#known.push(cell);
    if (open.length === maxBatchSize) this.#send();
    return cell.promise;
  }

  loadMany(keys: readonly unknown[]): Promise<unknown[]> {
    const toError = (it: unknown): Error => (it instanceof Error ? it : new Error(String(it)));
    return Promise.all(keys.map((key) => this.load(key).catch(toError)));
  }

  clear(key: unknown): void {
    this.#forget(this.#find(this.#known, key));
  }

  clearAll(): void {
    this.#known = [];
  }

  prime(key: unknown, value: unknown): void {
    if (this.#options.cache === false || this.#find(this.#known, key)) return;
    this.#known.push({ key, promise: Promise.resolve(value) });
  }

  #send(): void {
    const cells = this.#open;
    this.#open = [];
    const query = (async () => this.#options.batch(cells.map(({ key }) => key)))();
    for (const [i, cell] of cells.entries()) {
      const answer = query.then((all) => {
        if (!Array.isArray(all) || all.length !== cells.length) throw new TypeError("bad answer");
        if (all[i] instanceof Error) throw all[i];
        return all[i];
      });
      answer.catch(() => this.#forget(cell));
      cell.settle!(answer);
    }
  }

  #find(cells: Cell[], key: unknown): Cell | undefined {
    const { cacheKey = (it) => it } = this.#options;
    return cells.find((cell) => Object.is(cacheKey(cell.key), cacheKey(key)));
  }

  #forget(cell: Cell | undefined): void {
    this.#known = this.#known.filter((it) => it !== cell);
  }
}
