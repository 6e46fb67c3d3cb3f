/** The IDs of backends, as real callers write them. No kata of this chapter accepts an empty one. */
import fc from "fast-check";
import { arg, plainKeys, type Domain } from "kata/harness";

export const LETTERS: readonly string[] = Array.from("abcdefghijkl");
/** They differ in case, sort unexpectedly or are not ASCII. An object lists numeric keys first. */
export const UNUSUAL_IDS: readonly string[] = ["B", "A", "10", "9", "0", "é"];

/** One of the first `count` letters, as an argument. */
export function backendId(count: number): Domain<string> {
  return arg.key(LETTERS.slice(0, count), UNUSUAL_IDS);
}

/** Distinct IDs in any order. They shrink to "a", "b", "c" and so on. */
export function backendLists(min: number, max: number): fc.Arbitrary<string[]> {
  return fc.oneof(
    { withCrossShrink: true },
    fc.integer({ min, max }).map((count) => LETTERS.slice(0, count)),
    fc.uniqueArray(plainKeys(), { minLength: min, maxLength: max, size: "max" }),
  );
}

export function numberedIds(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `backend-${i}`);
}
