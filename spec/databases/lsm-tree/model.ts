/** The map that `lsm-tree` is compared with. It also knows what the memtable must hold. */
import type { Setup } from "./inputs.ts";

export class NaiveTree {
  readonly live = new Map<string, string>();
  readonly memtable = new Set<string>();
  flushes = 0;
  readonly #memtableEntries: number;

  constructor({ memtableEntries }: Setup) {
    this.#memtableEntries = memtableEntries;
  }

  put(key: string, value: string): void {
    this.delete(key);
    this.live.set(key, value);
  }

  delete(key: string): void {
    if (this.memtable.size === this.#memtableEntries && !this.memtable.has(key)) this.flush();
    this.memtable.add(key);
    this.live.delete(key);
  }

  get(key: string): string | undefined {
    return this.live.get(key);
  }

  range(from = "", to?: string, limit?: number): [string, string][] {
    return [...this.live]
      .filter(([key]) => key >= from && (to === undefined || key < to))
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .slice(0, limit);
  }

  flush(): void {
    if (this.memtable.size > 0) this.flushes += 1;
    this.memtable.clear();
  }

  compact(): void {
    this.flush();
  }
}
