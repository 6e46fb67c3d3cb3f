/** The models of `merkle-tree`: the recursive definitions of RFC 9162, 2.1, and a plain Map. */
import { perform, type Call } from "kata/harness";
import { hash32, sha256 } from "kata/kit";

export type Bytes = Uint8Array;

export function joined(...parts: readonly Bytes[]): Bytes {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

const hashLeaf = (leaf: Bytes): Bytes => sha256(joined(Uint8Array.of(0), leaf));
const hashNode = (left: Bytes, right: Bytes): Bytes =>
  sha256(joined(Uint8Array.of(1), left, right));

const DIGITS = "0123456789abcdef";
export function hex(bytes: Bytes): string {
  const codes: number[] = [];
  for (const byte of bytes) codes.push(DIGITS.charCodeAt(byte >> 4), DIGITS.charCodeAt(byte & 15));
  return String.fromCharCode(...codes);
}

/** The largest power of two below n, for n > 1. */
const split = (n: number): number => {
  let k = 1;
  while (2 * k < n) k *= 2;
  return k;
};

/** Tree hashes and paths of a list, by the recursive definition; each sublist is hashed once. */
export class Rfc9162 {
  readonly leaves: readonly Bytes[];
  readonly #known = new Map<string, Bytes>();

  constructor(leaves: readonly Bytes[]) {
    this.leaves = leaves;
  }

  get root(): Bytes {
    return this.leaves.length === 0 ? sha256(new Uint8Array()) : this.#hash(0, this.leaves.length);
  }

  path(index: number, from = 0, to = this.leaves.length): Bytes[] {
    if (to - from === 1) return [];
    const k = from + split(to - from);
    return index < k
      ? [...this.path(index, from, k), this.#hash(k, to)]
      : [...this.path(index, k, to), this.#hash(from, k)];
  }

  #hash(from: number, to: number): Bytes {
    const known = this.#known.get(`${from} ${to}`);
    if (known !== undefined) return known;
    const k = from + (to - from > 1 ? split(to - from) : 0);
    const hash =
      to - from === 1
        ? hashLeaf(this.leaves[from]!)
        : hashNode(this.#hash(from, k), this.#hash(k, to));
    this.#known.set(`${from} ${to}`, hash);
    return hash;
  }
}

/** The side of each sibling, from the leaf up. */
export function sides(index: number, size: number): ("left" | "right")[] {
  if (size === 1) return [];
  const k = split(size);
  return index < k ? [...sides(index, k), "right"] : [...sides(index - k, size - k), "left"];
}

/** The arguments of `verifyInclusion`. */
export interface Inclusion {
  readonly root: Bytes;
  readonly leaf: Bytes;
  readonly index: number;
  readonly size: number;
  readonly proof: readonly Bytes[];
}

/** The root that a proof leads to, whatever the lengths of its digests. */
export function rootFrom({ leaf, index, size, proof }: Inclusion): Bytes {
  const path = sides(index, size);
  return proof.reduce(
    (hash, sibling, i) => (path[i] === "left" ? hashNode(sibling, hash) : hashNode(hash, sibling)),
    hashLeaf(leaf),
  );
}

export function isProven(inclusion: Inclusion): boolean {
  const { root, index, size, proof } = inclusion;
  if (!Number.isSafeInteger(index) || !Number.isSafeInteger(size)) return false;
  if (index < 0 || index >= size || proof.length !== sides(index, size).length) return false;
  return proof.every(({ length }) => length === 32) && hex(rootFrom(inclusion)) === hex(root);
}

export type Step = Call<"set" | "delete">;

/** Two keys hash to the ends of the range. */
export const hash = (text: string): number =>
  text === "a" ? 2 ** 32 - 1 : text === "b" ? 0 : hash32(text, 1);
export const bucketOf = (key: string, depth: number): number =>
  Math.floor((hash(key) * 2 ** depth) / 2 ** 32);

function contentsAfter(steps: readonly Step[]): Map<string, string> {
  const contents = new Map<string, string>();
  for (const step of steps) perform(contents, step);
  return contents;
}

/** Two maps: both get the `common` calls, then each gets its own. */
export interface Replicas {
  readonly depth: number;
  readonly common: readonly Step[];
  readonly mine: readonly Step[];
  readonly theirs: readonly Step[];
}

/** The buckets whose contents differ, ascending. */
export function differences({ depth, common, mine, theirs }: Replicas): number[] {
  const [a, b] = [contentsAfter([...common, ...mine]), contentsAfter([...common, ...theirs])];
  const keys = [...a.keys(), ...b.keys()].filter((key) => a.get(key) !== b.get(key));
  return [...new Set(keys.map((key) => bucketOf(key, depth)))].sort((x, y) => x - y);
}
