import {
  ABSENT,
  type Choices,
  type Domain,
  domainOf,
  fieldsOf,
  mapFields,
  nthId,
  valuesOf,
} from "./domain.ts";
import { coverPairs } from "./pairs.ts";

const LETTERS = ["a", "b", "c", "d"];
/** "B" sorts before "a", and "10" before "9". */
const ODD_KEYS = ["B", "", "A", "10", "9", "é", "😀"];
const FALSY = [0, "", false, null, undefined];
const WORD_LIMITS = [2 ** 31, 2 ** 32 + 1];

/**
 * Names an entry. Short sequences use the first two, and large scripts make up sorted strings.
 * @param usual default "a" to "d"
 * @param edges default "", and strings that differ in case, sort unexpectedly or are not ASCII
 */
export function key<T = string>(
  usual: readonly T[] = LETTERS as T[],
  edges: readonly T[] = ODD_KEYS as T[],
): Domain<T> {
  return { ...domainOf(usual), edges, largest: usual[0] as T, enumerated: 2, role: "key" };
}

/**
 * A value that is stored and read back. Short sequences vary it, so that a lost write shows.
 * @param usual default 1, 2 and 3
 * @param edges default 0, "", false, null and undefined
 */
export function value<T = unknown>(
  usual: readonly T[] = [1, 2, 3] as T[],
  edges: readonly T[] = FALSY as T[],
): Domain<T> {
  return { ...domainOf(usual), edges, role: "value" };
}

/** A new ID in each call: "A", "B", "C" and so on. */
export function newId(): Domain<string> {
  return { ...domainOf(["A"]), role: "id" };
}

/** A new number in each call: 1, 2, 3 and so on. As a value, it tells a referee which write a read saw. */
export function newNumber(): Domain<number> {
  return { ...domainOf([1]), role: "number" };
}

/** One of the first `count` IDs of `newId`. It may not have been used yet. */
export function earlierId(count = 8): Domain<string> {
  const ids = Array.from({ length: count }, (_, i) => nthId(i));
  return { ...domainOf(ids), largest: "A", enumerated: 2 };
}

/**
 * An integer in the range that the statement allows. Its edges are both ends, 0, 1, and numbers past
 * 31 and 32 bits. Pass `Infinity` as `max` if there is no limit: the end is then the largest safe integer.
 */
export function integer(min: number, max: number, usual: readonly number[]): Domain<number> {
  const largest = Math.min(max, Number.MAX_SAFE_INTEGER);
  const edges = [min, 0, 1, ...WORD_LIMITS, largest].filter((n) => n >= min && n <= max);
  return { ...domainOf(usual), edges, largest };
}

/** A time relative to that of the call: -5 is 5 ms before it. It is never below 0. */
export function instant(offsetsMs: readonly number[]): Domain<number> {
  return { ...domainOf(offsetsMs), largest: Math.max(...offsetsMs), role: "instant" };
}

/** Like a plain list, with edge values of your own. The last usual value counts as the largest. */
export function oneOf<T>(usual: readonly T[], edges: readonly T[]): Domain<T> {
  return { ...domainOf(usual), edges };
}

/** Like a plain list, but short sequences go through all its values: "buy" and "sell". */
export function each<const T>(values: readonly T[]): Domain<T> {
  return { ...domainOf(values), enumerated: values.length };
}

/** An argument or option that may be left out. Leaving it out counts as simplest and as largest. */
export function optional<T>(choices: Choices<T>): Domain<T | undefined> {
  const { usual, edges } = domainOf(choices);
  const absent = ABSENT as unknown as undefined;
  return { usual: [absent, ...usual], edges, largest: absent, enumerated: 1 };
}

/** An options object. Each edge of each field is tried alone, and each pair of fields together. */
export function options<Options extends object>(choices: {
  readonly [Name in keyof Options]: Choices<Options[Name]>;
}): Domain<Options> {
  const fields = fieldsOf(choices);
  const domains = Object.values(fields);
  const build = (row: readonly unknown[]): Options =>
    mapFields(fields, (_field, _name, i) => row[i]) as Options;
  const simplest = domains.map(({ usual }) => usual[0]);
  const alone = domains.flatMap((field, i) => valuesOf(field).map((it) => simplest.with(i, it)));
  const pairs = coverPairs(domains.map(({ usual }) => usual.slice(0, 3)));
  return {
    usual: [build(simplest)],
    edges: [...alone, ...pairs].map(build),
    largest: build(domains.map(({ largest }) => largest)),
    enumerated: 1,
    fields,
  };
}
