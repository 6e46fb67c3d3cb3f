/** Worked cases for `bloom-filter`: histories that its generators do not draw. */
import { equal, upTo, within, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/probabilistic/bloom-filter/stub.ts";
import { LOOKALIKES } from "../sketches/keys.ts";
import { mergeCases, MERGED_KEYS } from "../sketches/merges.ts";
import { numbered } from "./inputs.ts";

type Build = (n: number, p: number, keys?: readonly string[]) => Stub.BloomFilter;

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
