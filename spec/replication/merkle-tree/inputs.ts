/** Leaves, calls and pairs of replicas for `merkle-tree`. */
import fc from "fast-check";
import { call, keysOrEmpty, longTexts, type Call, type Script } from "kata/harness";
import type { Bytes, Replicas, Step } from "./model.ts";

const fromHex = (text: string): Bytes =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));

/** Leaves and tree hashes from Certificate Transparency's test data. */
const LEAVES = "|00|10|2021|3031|40414243|5051525354555657|606162636465666768696a6b6c6d6e6f";
export const ROOTS = [
  "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
  "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
  "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
  "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
  "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
  "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
  "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
  "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
  "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328",
];
/** `published[n]` is the list whose root is `ROOTS[n]`. */
export const published = ROOTS.map((_, size) => LEAVES.split("|").slice(0, size).map(fromHex));

/** Views into a larger array. Drawing every byte separately would dominate the run time. */
const leaf: fc.Arbitrary<Bytes> = fc
  .tuple(fc.nat(40), fc.nat(255), fc.nat(3))
  .map(([length, first, offset]) =>
    new Uint8Array(offset + length + 1)
      .map((_, i) => first + 37 * i)
      .subarray(offset, offset + length),
  );
const few = fc.constantFrom("", "00", "01").map(fromHex);
export const leafLists = (minLength: number, maxLength: number): fc.Arbitrary<Bytes[]> =>
  fc.oneof(
    fc.array(leaf, { minLength, maxLength, size: "max" }),
    fc.array(few, { minLength, maxLength, size: "max" }),
  );

/** Every size up to 17, and the step from 5 levels to 6. */
export const SIZES: number[] = [...Array.from({ length: 17 }, (_, i) => i + 1), 32, 33];

export const numberedLeaves = (size: number): Bytes[] =>
  Array.from({ length: size }, (_, i) => Uint8Array.of(i >> 8, i));
/** Views of one array that share their start or their end. */
export const overlappingLeaves: fc.Arbitrary<Bytes[]> = fc
  .constant("010203")
  .map(fromHex)
  .map((all) => [all.subarray(0, 0), all.subarray(0, 2), all, all, all.subarray(1)]);

export const longLeaves: fc.Arbitrary<Bytes[]> = fc.constant([new Uint8Array(131_073).fill(7)]);

/** Short strings whose concatenations often collide. */
const plainTexts = fc.constantFrom("a", "b", "c", "ab", "ba", "A", "é", "key");
const oddTexts = fc.oneof(
  fc.constantFrom("__proto__", "constructor", "1", "1:", ":", ",", "\u0000", "a:", "a,", "a"),
  keysOrEmpty().filter((text) => !/\p{Surrogate}/u.test(text)),
);
const set = (key: string, value: string): Step => call("set", key, value);

export function steps(
  maxLength: number,
  texts: fc.Arbitrary<string> = plainTexts,
): fc.Arbitrary<Step[]> {
  const sets = fc.tuple(texts, texts).map((pair) => set(...pair));
  const deletes = texts.map((key): Step => call("delete", key));
  return fc.array(fc.oneof(sets, sets, deletes), { maxLength, size: "max" });
}

const replicasOf = (texts: fc.Arbitrary<string>): fc.Arbitrary<Replicas> =>
  fc.record({
    depth: fc.oneof(fc.nat(3), fc.nat(12)),
    common: steps(12, texts),
    mine: steps(3, texts),
    theirs: steps(3, texts),
  });
export const replicas = replicasOf(plainTexts);
export const oddReplicas = replicasOf(oddTexts);

const inOneBucket = (mine: Step[], theirs: Step[]): Replicas => ({
  depth: 0,
  common: [],
  mine,
  theirs,
});
const punctuation = ["", ":", ",", "=", "&", ";", "|", " ", "\n", "\u0000", '","'];

/** Different contents that a careless encoding confuses. */
export const LOOKALIKES: Replicas[] = [
  inOneBucket([set("a", "1"), set("b", "2")], [set("a", "2"), set("b", "1")]),
  inOneBucket([set("a", "bc")], [set("ab", "c")]),
  inOneBucket([set("a", "")], []),
  // Keys that a careless sort leaves in the order of their arrival.
  ...[
    ["a", "A"],
    ["1", "01"],
    ["\u00e9", "e\u0301"],
  ].map((keys) => {
    const sets = keys.map((key) => set(key, "1"));
    return inOneBucket(sets, sets.toReversed());
  }),
  // These letters have the same low byte.
  inOneBucket([set("a", "a")], [set("a", "š")]),
];

export const ODD_LOOKALIKES: Replicas[] = [
  inOneBucket([set("a", "1"), set("__proto__", "1")], [set("a", "1")]),
  ...punctuation.flatMap((colon) =>
    punctuation.map((comma) =>
      inOneBucket([set("a", `x${comma}b${colon}y`)], [set("a", "x"), set("b", "y")]),
    ),
  ),
];

const manySets = Array.from({ length: 320 }, (_, i) => set(`key-${i}`, "1"));
/** The deepest tree, many buckets, a crowded bucket, and long values that differ only at the end. */
export const largeReplicas: fc.Arbitrary<Replicas>[] = [
  fc.constant({ depth: 16, common: [], mine: manySets.slice(0, 8), theirs: [] }),
  fc.constant({ depth: 10, common: [], mine: manySets, theirs: [] }),
  fc.constant(inOneBucket(manySets, manySets.slice(1))),
  longTexts()
    .at(-1)!
    .map((text) => inOneBucket([set("a", `${text}1`)], [set("a", `${text}2`)])),
];

const READS = [
  call("root"),
  call("proof", 0),
  call("proof", 1),
  call("digest", 0, 0),
  call("digest", 1, 0),
];

/** Each read of a tree and of a map of depth 1 is repeated, before and after a change to the map. */
export const reads: fc.Arbitrary<Script<{ leaves: Bytes[] }, Call>> = fc.record({
  setup: fc.record({ leaves: leafLists(2, 5) }),
  steps: fc.constant<Call[]>([...READS, ...READS, set("a", "1"), ...READS]),
});
