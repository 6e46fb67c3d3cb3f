import { expect, test } from "vitest";
import { filtered } from "./list-filter.ts";

test("an item must be in the group and have every word, in any case and order", () => {
  const groups = { Short: (name: string) => name.length < 10 };
  const names = ["lru-cache", "ttl-cache", "sharded-lru-cache"];
  expect(filtered(names, groups, { text: "cache LRU ", group: "Short" }, String)).toEqual([
    "lru-cache",
  ]);
});
