/** Sizes and keys for `bloom-filter`. */
import fc from "fast-check";
import { plainKeys } from "kata/harness";

export const sizes = fc.record({
  n: fc.oneof(fc.integer({ min: 1, max: 300 }), fc.integer({ min: 1, max: 1_000_000 })),
  p: fc.oneof(
    fc.integer({ min: 1, max: 99 }).map((percent) => percent / 100),
    fc.integer({ min: 1, max: 6 }).map((digits) => 10 ** -digits),
  ),
});

export const keyLists: fc.Arbitrary<string[]> = fc.array(plainKeys());

/** `key-0`, `key-1`, and so on. */
export function numbered(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `key-${i}`);
}

/** A measurement of the error rate: `added` makes n keys, and `absent` makes `queries` others. */
export interface Trial {
  readonly n: number;
  readonly p: number;
  readonly queries: number;
  readonly added: (i: number) => string;
  readonly absent: (i: number) => string;
}

const FINE = { n: 2_000, p: 0.01, queries: 20_000 };
const COARSE = { n: 2_000, p: 0.1, queries: 2_000 };

export const SIMILAR_KEYS: Readonly<Record<string, Trial>> = {
  "keys that differ in the position of one character": {
    n: 1_980,
    p: 0.01,
    queries: 19_800,
    added: (i) => withOneLetter(Math.floor(i / 30), 2 * (i % 30)),
    absent: (i) => withOneLetter(Math.floor(i / 30), 2 * (i % 30) + 1),
  },
  "keys that differ in one character above U+00FF": {
    ...FINE,
    added: (i) => `user-${String.fromCharCode(0x4e00 + i)}`,
    absent: (i) => `user-${String.fromCharCode(0x4e00 + FINE.n + i)}`,
  },
  "keys that differ in length": {
    n: 300,
    p: 0.1,
    queries: 1_000,
    added: (i) => (i % 10) + "x".repeat(Math.floor(i / 10)),
    absent: (i) => (i % 10) + "x".repeat(30 + Math.floor(i / 10)),
  },
  "keys that differ in normalization form": {
    ...COARSE,
    added: (i) => `${i}\u00e9`,
    absent: (i) => `${i}e\u0301`,
  },
  "keys that differ in case": { ...COARSE, added: (i) => `key-${i}`, absent: (i) => `KEY-${i}` },
  "keys that differ in surrounding spaces": {
    ...COARSE,
    added: (i) => `key-${i}`,
    absent: (i) => ` key-${i} `,
  },
};

/** 60 characters, all "x" but one. */
function withOneLetter(letter: number, column: number): string {
  return `${"x".repeat(column)}${String.fromCharCode(0x100 + letter)}${"x".repeat(59 - column)}`;
}
