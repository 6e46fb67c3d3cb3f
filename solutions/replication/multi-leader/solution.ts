import type {
  Batch,
  Clock,
  Json,
  MultiLeaderOptions,
} from "../../../katas/replication/multi-leader/stub.ts";

type Stamp = Readonly<{ ms: number; count: number; id: string }>;
/** A delete has the value null. */
type Write = Stamp & Readonly<{ value: string | null; isReplaced: boolean }>;
type Change = { key: string; writes: Write[] };

interface Row {
  readonly key: string;
  /** The latest write of each node. */
  readonly writes: readonly Write[];
  /** The value of `#sequence` when this row was stored. */
  readonly sequence: number;
}

/*
 * Idea: a node's write replaces its own earlier ones, so a key needs only the latest write of each
 * node, marked once something has replaced it. Two such lists merge node by node: the larger stamp
 * wins, and a mark is never removed. Neither order nor repetition can change the result.
 *
 * Cost: O(nodes²) per change applied, O(nodes) per write, and a sort of the key's writes per read;
 * O(nodes) memory per key.
 * Invariants: #latest is the largest stamp seen; #log holds every current row, in order of sequence.
 */
export class MultiLeaderNode {
  readonly #id: string;
  readonly #clock: Clock;
  readonly #rows = new Map<string, Row>();
  #log: Row[] = [];
  #sequence = 0;
  #latest: Stamp = { ms: -Infinity, count: 0, id: "" };

  constructor({ id, clock }: MultiLeaderOptions) {
    if (id === "") throw new RangeError("id must not be empty");
    this.#id = id;
    this.#clock = clock;
  }

  put(key: string, value: string): void {
    this.#write(key, value);
  }

  delete(key: string): void {
    this.#write(key, null);
  }

  values(key: string): string[] {
    const siblings = this.#writesOf(key).filter((write) => !write.isReplaced);
    const values = siblings.map((write) => write.value).filter((value) => value !== null);
    return [...new Set(values)].toSorted();
  }

  /** A write has a larger stamp than those it replaced, so the largest of all is a sibling. */
  get(key: string): string | undefined {
    return this.#writesOf(key).toSorted(compare).at(-1)?.value ?? undefined;
  }

  changesSince(cursor: Json = 0): Batch {
    const start = this.#log.findLastIndex((row) => row.sequence <= Number(cursor)) + 1;
    const rows = this.#log.slice(start).filter((row) => this.#isCurrent(row));
    const changes = rows.map(({ key, writes }) => ({ key, writes: writes.map(copy) }));
    return { changes, cursor: this.#sequence };
  }

  apply(changes: readonly Json[]): void {
    for (const change of changes) this.#merge(change as Change);
  }

  #write(key: string, value: string | null): void {
    const { ms, count, id } = this.#nextStamp();
    const others = this.#writesOf(key).filter((write) => write.id !== id);
    this.#store(key, [...others.map(replace), { ms, count, id, value, isReplaced: false }]);
  }

  #nextStamp(): Stamp {
    const ms = Math.max(this.#clock.now(), this.#latest.ms);
    const count = ms === this.#latest.ms ? this.#latest.count + 1 : 0;
    this.#latest = { ms, count, id: this.#id };
    return this.#latest;
  }

  #merge({ key, writes }: Change): void {
    let merged = this.#writesOf(key);
    let isNews = false;
    for (const theirs of writes.map(copy)) {
      const ours = merged.find((write) => write.id === theirs.id);
      const order = ours === undefined ? 1 : compare(theirs, ours);
      if (order > 0 || (order === 0 && theirs.isReplaced)) {
        merged = [...merged.filter((write) => write !== ours), theirs];
      }
      if (order > 0) isNews = true;
      if (compare(theirs, this.#latest) > 0) this.#latest = theirs;
    }
    // A new mark always comes with the new write that caused it.
    if (isNews) this.#store(key, merged);
  }

  #store(key: string, writes: readonly Write[]): void {
    this.#sequence += 1;
    const row = { key, writes, sequence: this.#sequence };
    this.#rows.set(key, row);
    this.#log.push(row);
    if (this.#log.length > 2 * this.#rows.size) {
      this.#log = this.#log.filter((logged) => this.#isCurrent(logged));
    }
  }

  #isCurrent(row: Row): boolean {
    return this.#rows.get(row.key) === row;
  }

  #writesOf(key: string): readonly Write[] {
    return this.#rows.get(key)?.writes ?? [];
  }
}

function compare(a: Stamp, b: Stamp): number {
  return a.ms - b.ms || a.count - b.count || Number(a.id > b.id) - Number(a.id < b.id);
}

function copy(write: Write): Write {
  return { ...write };
}

function replace(write: Write): Write {
  return { ...write, isReplaced: true };
}
