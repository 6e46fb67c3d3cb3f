/** A naive node, which keeps and ships every write ever made. Its changes are not JSON. */
import type { MultiLeaderOptions } from "../../../katas/replication/multi-leader/stub.ts";

interface Write {
  readonly key: string;
  readonly value: string | undefined;
  readonly ms: number;
  readonly count: number;
  readonly id: string;
  readonly replaces: readonly Write[];
}

export class NaiveNode {
  readonly #options: MultiLeaderOptions;
  readonly #seen = new Set<Write>();
  readonly #writes = new Map<string, Write[]>();
  readonly #siblings = new Map<string, Write[]>();
  #latest: Write | undefined;

  constructor(options: MultiLeaderOptions) {
    this.#options = options;
  }

  put(key: string, value?: string): void {
    const { id, clock } = this.#options;
    const ms = Math.max(clock.now(), this.#latest?.ms ?? 0);
    const count = ms === this.#latest?.ms ? this.#latest.count + 1 : 0;
    this.apply([[{ key, value, ms, count, id, replaces: this.#siblingsOf(key) }]]);
  }

  delete(key: string): void {
    this.put(key);
  }

  values(key: string): string[] {
    return [...new Set(this.#siblingsOf(key).flatMap(({ value }) => value ?? []))].sort();
  }

  get(key: string): string | undefined {
    return this.#siblingsOf(key).sort(byStamp).at(-1)?.value;
  }

  changesSince(cursor = 0): { changes: Write[][]; cursor: number } {
    const seen = [...this.#seen];
    const keys = [...new Set(seen.slice(cursor).map(({ key }) => key))];
    return { changes: keys.map((key) => this.#writes.get(key)!), cursor: seen.length };
  }

  /** A change lists each write after those that it replaces. */
  apply(changes: readonly Write[][]): void {
    for (const change of changes) {
      for (const write of change.filter((it) => !this.#seen.has(it))) {
        this.#seen.add(write);
        const { key, replaces } = write;
        this.#writes.set(key, [...(this.#writes.get(key) ?? []), write]);
        this.#siblings.set(key, [
          ...this.#siblingsOf(key).filter((it) => !replaces.includes(it)),
          write,
        ]);
        if (!this.#latest || byStamp(write, this.#latest) > 0) this.#latest = write;
      }
    }
  }

  #siblingsOf(key: string): Write[] {
    return [...(this.#siblings.get(key) ?? [])];
  }
}

function byStamp(a: Write, b: Write): number {
  return a.ms - b.ms || a.count - b.count || (a.id > b.id ? 1 : -1);
}
