import { check } from "./check.ts";

export type Pair = readonly [name: string, value: string];

interface Contents {
  readonly string: string;
  /** The offsets of the bits that are set, in order. To Redis it is a string, but kata runs only bit commands on it. */
  readonly bitmap: readonly number[];
  /** In the order of insertion, as Redis keeps a small hash. */
  readonly hash: readonly Pair[];
  readonly list: readonly string[];
  /** Sorted. */
  readonly set: readonly string[];
  /** Members with their scores, by rank. A score is text, since JSON has no infinity. */
  readonly zset: readonly Pair[];
}

type Type = keyof Contents;

export interface Entry<T extends Type = Type> {
  readonly type: T;
  readonly value: Contents[T];
  readonly expiresAtMs: number | undefined;
}

export type Keys = readonly (readonly [key: string, entry: Entry])[];

/** A working copy of the keys, for one command, script or transaction. */
export class Keyspace {
  /** The keys that were written or have expired. A connection that watches one of them cannot commit. */
  readonly changed: Set<string> = new Set();
  readonly nowMs: number;
  readonly #entries: Map<string, Entry>;

  constructor(keys: Keys, nowSeconds: number) {
    this.nowMs = Math.round(nowSeconds * 1000);
    this.#entries = new Map(keys);
    for (const [key, entry] of keys) if (this.#isPast(entry.expiresAtMs)) this.delete(key);
  }

  /** The live keys, sorted. */
  keys(): Keys {
    return [...this.#entries].sort(([a], [b]) => compareText(a, b));
  }

  entry(key: string): Entry | undefined {
    return this.#entries.get(key);
  }

  /** @throws CannotRun if the key holds another type */
  read<T extends Type>(key: string, type: T): Contents[T] | undefined {
    const entry = this.entry(key);
    if (entry === undefined) return undefined;
    check(hasType(entry, type));
    return entry.value;
  }

  /** Keeps the key's TTL. Redis has no empty hash, list or set, so writing one deletes the key. */
  write<T extends Type>(key: string, type: T, value: Contents[T]): void {
    if (value.length === 0 && type !== "string" && type !== "bitmap") this.delete(key);
    else this.#put(key, { type, value, expiresAtMs: this.entry(key)?.expiresAtMs });
  }

  /** Sets when a key expires, or with undefined that it does not. */
  expire(key: string, expiresAtMs: number | undefined): void {
    const entry = this.entry(key);
    if (this.#isPast(expiresAtMs)) this.delete(key);
    else if (entry !== undefined) this.#put(key, { ...entry, expiresAtMs });
  }

  /** Returns whether the key existed. */
  delete(key: string): boolean {
    const existed = this.#entries.delete(key);
    if (existed) this.changed.add(key);
    return existed;
  }

  #put(key: string, entry: Entry): void {
    this.#entries.set(key, entry);
    this.changed.add(key);
  }

  /** The moment itself counts, because on a real server some time also passes between two commands. */
  #isPast(timeMs: number | undefined): boolean {
    return timeMs !== undefined && timeMs <= this.nowMs;
  }
}

export function compareText(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}

function hasType<T extends Type>(entry: Entry, type: T): entry is Entry<T> {
  return entry.type === type;
}
