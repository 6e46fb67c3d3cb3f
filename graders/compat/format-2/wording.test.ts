import { expect, test } from "vitest";
import { isAdding, isConditional, mentions, ttlSecondsIn } from "./wording.ts";

test.each([
  ["set results, TTL 24h", 86_400],
  ["hot prices from an LRU (5 s TTL)", 5],
  ["SETEX prefs:{user} 300", 300],
  ["SET link EX 60", 60],
  ["read maps (max-age=2)", 2],
  ["cache the links for 10 minutes", 600],
  ["write links, no TTL", Infinity],
  ["read 20 links, 5 ms timeout", undefined],
])("the TTL of %s", (text, seconds) => {
  expect(ttlSecondsIn(text)).toBe(seconds);
});

test.each([
  ["UPDATE seats SET status = 'held' WHERE id = ? AND status = 'free'", true],
  ["UPDATE stock SET n = n - 1 WHERE n > 0", true],
  ["put links if not exists", true],
  ["write stock (version check)", true],
  ["UPDATE seats SET status = 'held' WHERE eventId = ? AND seatNo IN (?)", false],
  ["write seats, without a lock or condition", false],
  ["write counters (non-atomic)", false],
])("whether %s is conditional", (text, expected) => {
  expect(isConditional(text)).toBe(expected);
});

test.each([
  ["HINCRBY counts", true],
  ["upsert counts SET clicks = clicks + n", true],
  ["write counts (replace, never increment)", false],
  ["write counts (incremental export)", false],
])("whether %s adds", (text, expected) => {
  expect(isAdding(text)).toBe(expected);
});

test("a phrase is whole words, and counts unless it is denied", () => {
  expect(mentions("ask all shards", ["sha"])).toBe(false);
  expect(mentions("hedged at p95", ["hedg*"])).toBe(true);
  expect(mentions("no hedging", ["hedg*"])).toBe(false);
  expect(mentions("send, no retries", ["no retry"])).toBe(true);
});
