import fc from "fast-check";
import { expect, test } from "vitest";
import * as awkward from "./awkward.ts";

test.each<[string, fc.Arbitrary<unknown>, unknown[], unknown]>([
  ["key", awkward.key(), ["B", "ab", "10"], "a"],
  ["text", awkward.text(), ["", "a:b"], "a"],
  ["value", awkward.value(), [0, "", null, false], 1],
  ["count", awkward.count(1, Infinity, [5_000]), [997, 4_999, 5_001, 2 ** 32], 1],
  ["timeMs", awkward.timeMs(0, 1e12), [604_800_001], 0],
  ["share", awkward.share(), [{ total: 25, percent: 28 }], { total: 1, percent: 1 }],
])("%s reaches awkward values and shrinks to the plainest", (_, generator, some, plainest) => {
  expect(fc.sample(generator, { seed: 1, numRuns: 2_000 })).toEqual(expect.arrayContaining(some));
  for (const seed of [1, 2, 3, 4, 5]) {
    expect(
      fc.check(
        fc.property(generator, () => false),
        { seed },
      ).counterexample,
    ).toEqual([plainest]);
  }
});

test.each([
  [0, 0],
  [-40, -3],
  [-7, 7],
  [300, 1e6],
])("a count stays within %i and %i", (min, max) => {
  const counts = fc.sample(awkward.count(min, max, [2.5, 100]), { seed: 1, numRuns: 1_000 });
  expect(counts.every(Number.isInteger)).toBe(true);
  expect([Math.min(...counts), Math.max(...counts)]).toEqual([min, max]);
});
