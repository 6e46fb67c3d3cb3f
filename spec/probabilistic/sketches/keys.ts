/** Keys and hashes for structures that only ever see a key through its hash. */
import { type Hash32, hash32 } from "kata/kit";

export const ODD_KEYS = ["constructor", "__proto__", "a\u0000", "\ud800", "\udc00x"];

/** For each way to confuse keys, the i-th pair that it confuses. */
export const LOOKALIKES: Readonly<Record<string, (i: number) => [string, string]>> = {
  "keys that differ in case": (i) => [`key-${i}`, `KEY-${i}`],
  "keys that differ in surrounding spaces": (i) => [`key-${i}`, ` key-${i} `],
  "keys that differ in normalization form": (i) => [`${i}\u00e9`, `${i}e\u0301`],
  "keys that differ in the high byte of a character": (i) => [`${i}\u0141`, `${i}\u0241`],
  "keys that differ in the order of characters": (i) => [`${i}ab`, `${i}ba`],
  "keys that differ in a leading zero": (i) => [`${i}`, `0${i}`],
  "keys that differ in the second half of an emoji": (i) => [`${i}😀`, `${i}😁`],
};

const EXTREMES = [0, 2 ** 31, 2 ** 32 - 1];

/** Rows for `hashStartingWith`: values that a fair hash returns once in four billion calls. */
export const EXTREME_HASHES = EXTREMES.flatMap((first) =>
  EXTREMES.map((second) => ({ firstHashes: [first, second] })),
);

/** A hash that gives these values to the first inputs it is asked about, and is fair after that. */
export function hashStartingWith(values: readonly number[]): Hash32 {
  const given = new Map<string, number>();
  return (text, seed) => {
    const input = `${seed} ${text}`;
    if (!given.has(input)) given.set(input, values[given.size] ?? hash32(text, seed));
    return given.get(input)!;
  };
}
