/** Worked cases for `counting-bloom-filter`: histories that its generators do not draw. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/probabilistic/counting-bloom-filter/stub.ts";
import { numbered, type Size } from "./inputs.ts";

export function saturationCases(
  build: (size: Size, keys: readonly string[]) => Stub.CountingBloomFilter,
): WorkedCases {
  return {
    "in a filter for 10, a key is added 15 times, and then 200 others come and go, one by one":
      () => {
        const filter = build({ n: 10, p: 0.01 }, Array<string>(15).fill("hot"));
        const others = numbered(0, 200);
        const before = others.map((key) => filter.has(key));
        for (const [i, key] of others.entries()) {
          filter.add(key);
          equal(
            [filter.remove(key), filter.has(key)],
            [true, before[i]],
            `[remove, has] after add("${key}")`,
          );
        }
        equal(filter.has("hot"), true, "has of the first key at the end");
      },
  };
}
