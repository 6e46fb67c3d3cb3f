import type { Entry, LsmOptions, RunStore } from "../../../katas/databases/lsm-tree/stub.ts";

interface Run {
  readonly id: number;
  readonly level: number;
  readonly filter: Uint8Array;
}

const BYTES_PER_KEY = 2;
const PROBES = 4;

/*
 * Idea: size-tiered compaction. A flush makes a run of level 0, and `fanout` runs of one level become
 * one run of the next. Like the digits of a counter, there are O(log F) levels after F flushes.
 *
 * Cost: each entry is written once per level; a read considers up to fanout - 1 runs per level.
 * Invariant: #runs is ordered from newest to oldest, and so by ascending level. The first entry found
 * for a key, memtable first, is its latest write.
 */
export class LsmTree {
  readonly #store: RunStore;
  readonly #memtableEntries: number;
  readonly #fanout: number;
  readonly #hash: LsmOptions["hash"];
  readonly #memtable = new Map<string, string | null>();
  readonly #runs: Run[] = [];

  constructor({ runs, memtableEntries, fanout, hash }: LsmOptions) {
    requireInteger("memtableEntries", memtableEntries, 1, Infinity);
    requireInteger("fanout", fanout, 2, 16);
    this.#store = runs;
    this.#memtableEntries = memtableEntries;
    this.#fanout = fanout;
    this.#hash = hash;
  }

  put(key: string, value: string): void {
    this.#write(key, value);
  }

  delete(key: string): void {
    this.#write(key, null);
  }

  get(key: string): string | undefined {
    if (this.#memtable.has(key)) return this.#memtable.get(key) ?? undefined;
    const probes = this.#probes(key);
    for (const { id, filter } of this.#runs) {
      if (!mayContain(filter, probes)) continue;
      const entry = this.#store.find(id, key);
      if (entry !== undefined) return entry.value ?? undefined;
    }
    return undefined;
  }

  range(from = "", to?: string, limit = Number.MAX_SAFE_INTEGER): [key: string, value: string][] {
    requireInteger("limit", limit, 0, Infinity);
    const scans = this.#runs.map(({ id }) => this.#store.scan(id, from));
    const pairs: [string, string][] = [];
    for (const { key, value } of merge([this.#sortedMemtable(from).values(), ...scans])) {
      if (pairs.length === limit || (to !== undefined && key >= to)) break;
      if (value !== null) pairs.push([key, value]);
    }
    return pairs;
  }

  flush(): void {
    if (this.#memtable.size === 0) return;
    this.#addRun(this.#sortedMemtable(""), 0);
    this.#memtable.clear();
    for (let level = 0; this.#runs[this.#fanout - 1]?.level === level; level += 1) {
      this.#mergeNewest(this.#fanout, level + 1);
    }
  }

  compact(): void {
    this.flush();
    this.#mergeNewest(this.#runs.length, this.#runs.at(-1)?.level ?? 0);
  }

  #write(key: string, value: string | null): void {
    if (this.#memtable.size === this.#memtableEntries && !this.#memtable.has(key)) this.flush();
    this.#memtable.set(key, value);
  }

  #sortedMemtable(from: string): Entry[] {
    const keys = [...this.#memtable.keys()].filter((key) => key >= from).sort();
    return keys.map((key) => ({ key, value: this.#memtable.get(key) ?? null }));
  }

  #mergeNewest(count: number, level: number): void {
    const inputs = this.#runs.splice(0, count);
    const entries = [...merge(inputs.map(({ id }) => this.#store.scan(id)))];
    const isOldest = this.#runs.length === 0;
    this.#addRun(isOldest ? entries.filter(({ value }) => value !== null) : entries, level);
    for (const { id } of inputs) this.#store.remove(id);
  }

  #addRun(entries: Entry[], level: number): void {
    if (entries.length === 0) return;
    const filter = new Uint8Array(entries.length * BYTES_PER_KEY);
    for (const { key } of entries) {
      for (const probe of this.#probes(key))
        filter[(probe >>> 3) % filter.length]! |= 1 << (probe & 7);
    }
    this.#runs.unshift({ id: this.#store.create(entries), level, filter });
  }

  /** The same for every filter, so a `get` computes the probes once, however many runs it checks. */
  #probes(key: string): number[] {
    const probes: number[] = [];
    for (let seed = 0; seed < PROBES; seed += 1) probes.push(this.#hash(key, seed));
    return probes;
  }
}

function mayContain(filter: Uint8Array, probes: number[]): boolean {
  return probes.every((probe) => filter[(probe >>> 3) % filter.length]! & (1 << (probe & 7)));
}

/** Each key once, ascending, with its entry from the first source that has it. */
function* merge(sources: Iterator<Entry>[]): Generator<Entry> {
  const heads = sources.map((source) => source.next().value as Entry | undefined);
  for (;;) {
    let first: Entry | undefined;
    for (const head of heads) {
      if (head !== undefined && (first === undefined || head.key < first.key)) first = head;
    }
    if (first === undefined) return;
    yield first;
    for (const [i, source] of sources.entries()) {
      if (heads[i]?.key === first.key) heads[i] = source.next().value as Entry | undefined;
    }
  }
}

function requireInteger(name: string, value: number, min: number, max: number): void {
  if (Number.isInteger(value) && value >= min && value <= max) return;
  throw new RangeError(`${name} must be an integer from ${min} to ${max}, got ${value}`);
}
