import { expect, test } from "vitest";
import { failedProofs, slugsOfShard } from "./shard.ts";
import type { Result } from "./verify-fresh.ts";

test("the shards together hold every kata once", () => {
  const shards = ["1/3", "2/3", "3/3"].map((it) => slugsOfShard(["a", "b", "c", "d"], it));
  expect(shards).toEqual([["a", "d"], ["b"], ["c"]]);
});

test.each(["0/3", "4/3", "1/0", "1/", "two"])("%s is no shard", (shard) => {
  expect(slugsOfShard(["a"], shard)).toBeUndefined();
});

test('only a kata that was "not measured" is tried again, and it fails if that repeats', () => {
  const results: Record<string, Result[]> = {
    noisy: ["not measured", "passed"],
    unclear: ["not measured", "not measured", "passed"],
    broken: ["failed", "passed"],
    sound: ["passed", "failed"],
  };
  expect(failedProofs(Object.keys(results), (slug) => results[slug]!.shift()!)).toEqual([
    "unclear: not measured twice",
    "broken: failed",
  ]);
});
