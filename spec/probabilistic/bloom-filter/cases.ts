/** Worked cases for `bloom-filter`: histories that its generators do not draw. */
import { equal, stringify, upTo, within, type WorkedCases } from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/probabilistic/bloom-filter/stub.ts";
import type { Confusable } from "../sketches/confusable-keys.ts";
import { LOOKALIKES } from "../sketches/keys.ts";
import { mergeCases, MERGED_KEYS } from "../sketches/merges.ts";
import { numbered } from "./inputs.ts";

type Build = (
  n: number,
  p: number,
  keys?: readonly string[],
  hash?: Stub.Hash32,
) => Stub.BloomFilter;

const found = (filter: Stub.BloomFilter, keys = MERGED_KEYS): string[] =>
  keys.filter((key) => filter.has(key));

export function unionCases(build: Build): WorkedCases {
  return {
    ...mergeCases({
      create: () => build(23, 0.13),
      merge: (one, other) => one.union(other),
      judge: (filter, keys, when) =>
        equal(found(filter), found(build(23, 0.13, keys)), `the keys${when}`),
    }),
    "two filters with another hash function than usual are joined": () => {
      const hash: Stub.Hash32 = (text, seed) => hash32(`salt ${text}`, seed);
      const union = build(100, 0.01, ["k0"], hash).union(build(100, 0.01, ["k1"], hash));
      equal(found(union), found(build(100, 0.01, ["k0", "k1"], hash)), "the keys found");
    },
    "two filters with 200 keys each are joined, at several sizes": () => {
      const keys = numbered(400);
      for (const [n, p] of [
        [1, 0.99],
        [49, 0.7],
        [97, 0.003],
        [1e6, 0.3],
      ] as const) {
        const union = build(n, p, keys.slice(0, 200)).union(build(n, p, keys.slice(200)));
        equal(found(union, keys).length, 400, `keys found in the union (n ${n}, p ${p})`);
      }
    },
  };
}

/** A right filter expects fewer than one false positive here. One that reaches few of its bits is full. */
export function largeCases(build: Build): WorkedCases {
  return {
    "140,000 keys are added to a filter for 1,000,000 at p 0.001, which has 14 million bits":
      () => {
        const filter = build(1_000_000, 0.001);
        for (const i of upTo(140_000)) filter.add(`key-${i}`);
        let falsePositives = 0;
        for (const i of upTo(10_000)) if (filter.has(`other-${i}`)) falsePositives += 1;
        within(falsePositives, 0, 20, "keys reported as present, of 10000 that were never added");
        for (const i of upTo(140)) {
          const key = `key-${1_000 * i + 999}`;
          equal(filter.has(key), true, `has("${key}") after add`);
        }
      },
  };
}

/** With one key in this filter, a false positive is rarer than 1e-10, also under double hashing. */
export function judgeApart(build: Build, { added, others }: Confusable): void {
  const filter = build(20_000, 0.01, [added]);
  equal(filter.has(added), true, `has(${stringify(added)}) after add`);
  for (const key of others) equal(filter.has(key), false, `has(${stringify(key)})`);
}

export function repeatCases(build: Build): WorkedCases {
  return {
    "one key is added 12,000 times to a filter for 10": () => {
      const filter = build(10, 0.1);
      for (const _ of upTo(12_000)) filter.add("k0");
      equal(found(filter), found(build(10, 0.1, ["k0"])), "the keys found");
    },
  };
}

/** Even at the 2% that a full filter may have, 11 false positives of 20 are rarer than 1e-13. */
export function lookalikeCases(build: Build): WorkedCases {
  return Object.fromEntries(
    Object.entries(LOOKALIKES).map(([name, pairAt]) => [
      `20 pairs of ${name}`,
      (): void => {
        const pairs = Array.from({ length: 20 }, (_, i) => pairAt(i));
        const filter = build(
          2_000,
          0.01,
          pairs.map(([added]) => added),
        );
        within(
          pairs.filter(([, absent]) => filter.has(absent)).length,
          0,
          10,
          "second keys reported as present, after adding the first ones",
        );
      },
    ]),
  );
}
