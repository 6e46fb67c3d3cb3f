/**
 * One map is always up to date. Around it are value counts, a heap of deadlines, an undo log and each
 * key's committed versions.
 *
 * Cost: O(log n) amortized per read or write; a commit or rollback pays for the changes it settles.
 * Invariant: `#put` alone changes the map, so the counts and the heap always agree with it.
 */
import { Heap } from "kata/kit";
import type { Clock } from "../../../katas/databases/staged-kv-store/stub.ts";

/** Never modified, so the map, the undo log and the history can share it. */
interface Entry {
  readonly key: string;
  readonly value: string;
  readonly expiresAtMs: number;
}

interface Version {
  readonly fromMs: number;
  readonly entry: Entry | undefined;
}

export class StagedStore {
  readonly #clock: Clock | undefined;
  readonly #entries = new Map<string, Entry>();
  readonly #counts = new Map<string, number>();
  readonly #deadlines = new Heap<Entry>((a, b) => a.expiresAtMs - b.expiresAtMs);
  /** What each uncommitted write replaced, oldest first. */
  readonly #undo: { key: string; before: Entry | undefined }[] = [];
  /** The length of the undo log at each open `begin`. */
  readonly #marks: number[] = [];
  readonly #history = new Map<string, Version[]>();
  readonly #snapshots = new Map<string, { takenAtMs: number; entries: Entry[] }>();
  #nowMs = 0;

  constructor(clock?: Clock) {
    this.#clock = clock;
  }

  set(key: string, value: string): void {
    this.#catchUp();
    this.#write(key, { key, value, expiresAtMs: Infinity });
  }

  get(key: string): string | null {
    this.#catchUp();
    return this.#entries.get(key)?.value ?? null;
  }

  delete(key: string): boolean {
    if (this.get(key) === null) return false;
    this.#write(key, undefined);
    return true;
  }

  scan(prefix: string): [key: string, value: string][] {
    this.#catchUp();
    return select(this.#entries.keys(), prefix, (key) => this.#entries.get(key)!.value);
  }

  size(): number {
    this.#catchUp();
    return this.#entries.size;
  }

  count(value: string): number {
    this.#catchUp();
    return this.#counts.get(value) ?? 0;
  }

  begin(): void {
    this.#marks.push(this.#undo.length);
  }

  commit(): boolean {
    if (this.#marks.pop() === undefined) return false;
    if (this.#marks.length > 0) return true;
    this.#catchUp();
    for (const { key } of this.#undo.splice(0)) this.#record(key);
    return true;
  }

  rollback(): boolean {
    const mark = this.#marks.pop();
    if (mark === undefined) return false;
    for (const { key, before } of this.#undo.splice(mark).reverse()) this.#put(key, before);
    return true;
  }

  setFor(key: string, value: string, ttlMs: number): void {
    requireInteger("ttlMs", ttlMs, 1, 1e12);
    this.#write(key, { key, value, expiresAtMs: this.#catchUp() + ttlMs });
  }

  ttl(key: string): number | null {
    const nowMs = this.#catchUp();
    const entry = this.#entries.get(key);
    return entry === undefined ? null : entry.expiresAtMs - nowMs;
  }

  getAt(key: string, atMs: number): string | null {
    requireInteger("atMs", atMs, 0, this.#catchUp());
    return this.#valueAt(key, atMs);
  }

  scanAt(prefix: string, atMs: number): [key: string, value: string][] {
    requireInteger("atMs", atMs, 0, this.#catchUp());
    return select(this.#history.keys(), prefix, (key) => this.#valueAt(key, atMs));
  }

  snapshot(): string {
    this.#requireNoTransaction();
    const id = String(this.#snapshots.size);
    this.#snapshots.set(id, { takenAtMs: this.#catchUp(), entries: [...this.#entries.values()] });
    return id;
  }

  restore(id: string): boolean {
    this.#requireNoTransaction();
    const saved = this.#snapshots.get(id);
    if (saved === undefined) return false;
    const pausedMs = this.#catchUp() - saved.takenAtMs;
    for (const key of this.#entries.keys()) this.#write(key, undefined);
    for (const { key, value, expiresAtMs } of saved.entries) {
      this.#write(key, { key, value, expiresAtMs: expiresAtMs + pausedMs });
    }
    return true;
  }

  /** Reads the clock and drops what has expired. That needs no undo: time is never rolled back. */
  #catchUp(): number {
    this.#nowMs = Math.max(this.#nowMs, this.#clock?.now() ?? 0);
    while ((this.#deadlines.peek()?.expiresAtMs ?? Infinity) <= this.#nowMs) {
      this.#put(this.#deadlines.peek()!.key, undefined);
    }
    return this.#nowMs;
  }

  /** A change that the caller asked for. */
  #write(key: string, entry: Entry | undefined): void {
    const before = this.#entries.get(key);
    this.#put(key, entry);
    if (this.#marks.length > 0) this.#undo.push({ key, before });
    else this.#record(key);
  }

  #put(key: string, entry: Entry | undefined): void {
    const old = this.#entries.get(key);
    if (old !== undefined) {
      this.#tally(old.value, -1);
      this.#deadlines.delete(old);
    }
    if (entry === undefined) {
      this.#entries.delete(key);
      return;
    }
    this.#entries.set(key, entry);
    this.#tally(entry.value, 1);
    if (entry.expiresAtMs < Infinity) this.#deadlines.add(entry);
  }

  #tally(value: string, change: number): void {
    this.#counts.set(value, (this.#counts.get(value) ?? 0) + change);
  }

  #record(key: string): void {
    const version = { fromMs: this.#nowMs, entry: this.#entries.get(key) };
    const versions = this.#history.get(key);
    if (versions === undefined) this.#history.set(key, [version]);
    else versions.push(version);
  }

  #valueAt(key: string, atMs: number): string | null {
    const versions = this.#history.get(key) ?? [];
    let [low, high] = [0, versions.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (versions[middle]!.fromMs <= atMs) low = middle + 1;
      else high = middle;
    }
    const entry = versions[low - 1]?.entry;
    return entry !== undefined && atMs < entry.expiresAtMs ? entry.value : null;
  }

  #requireNoTransaction(): void {
    if (this.#marks.length > 0) throw new Error("commit or roll back the open transaction first");
  }
}

function select(
  keys: Iterable<string>,
  prefix: string,
  read: (key: string) => string | null,
): [key: string, value: string][] {
  const matching = [...keys].filter((key) => key.startsWith(prefix));
  const pairs: [string, string][] = [];
  for (const key of matching.sort()) {
    const value = read(key);
    if (value !== null) pairs.push([key, value]);
  }
  return pairs;
}

function requireInteger(name: string, value: number, min: number, max: number): void {
  if (!Number.isInteger(value) || value < min || value > max) {
    throw new RangeError(`${name} must be an integer from ${min} to ${max}, got ${value}`);
  }
}
