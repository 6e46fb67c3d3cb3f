import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { costsPoints, fails, findingsIn } from "../../../fixtures/findings.ts";
import { CACHED_READ, judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const ON_TWO = [
  fails("overloaded-without-zone", { box: "API", share: expect.closeTo(1.05), machines: 2 }),
];

// With 1,000 puts and a call for each request, 9,000 gets make 10,500 requests. A server takes 5,000.
test.each([
  [3, 9_000, ON_TWO],
  [3, 8_000, []],
  [4, 9_000, ON_TWO],
  [5, 9_000, []],
  [2, 9_000, [costsPoints("overloaded-with-all-zones", { box: "API" })]],
])("%i servers with %i gets a second", (servers, gets, expected) => {
  const toy = { box: `API | service | ${servers}`, getTask: { rate: `${gets} / second` } };
  expect(findingsIn(judgeToy(toy), "zone")).toMatchObject(expected);
});

test("a zone takes 9 of the 25 servers for Twitter's feeds", () => {
  const verdict = judgeChanged("twitter", { boxes: "| Feed service | service | 25 |" });
  expect(findingsIn(verdict, "zone")).toMatchObject([
    costsPoints("overloaded-without-zone", {
      box: "Feed service",
      share: expect.closeTo(1.35, 1),
      machines: 16,
    }),
  ]);
});

const cachedIn = (size: string, gets: number, db = "1 | 3") => ({
  box: `API | service | 200\nRedis | cache | | ${size}\nDB | sql | | ${db}`,
  getTask: { rate: `${gets} / second` },
  get: CACHED_READ,
});
const byLostKeys = (share: number) => [
  fails("overloaded-by-lost-keys", { box: "DB", cache: "Redis", share: expect.closeTo(share) }),
];

// The two replicas that DB has left take 60,000 reads a second, and the puts use 10% of each.
// Without a third of its keys, of which the hottest are back, Redis hits 90% × (1 − ⅓ × ½) = 75%.
test.each<ToyCase>([
  ["a quarter of 240,000 gets miss", cachedIn("9 | 1", 240_000), byLostKeys(1.1)],
  ["a quarter of 200,000 gets miss", cachedIn("9 | 1", 200_000), []],
  ["a second replica keeps the keys", cachedIn("9 | 2", 240_000), []],
  ["one of two machines has half of the keys", cachedIn("2 | 1", 60_000), []],
  ["the only machine has all keys", cachedIn("1 | 1", 60_000), byLostKeys(1.1)],
  ["kata sizes the store for the misses", cachedIn("9 | 1", 240_000, " | "), []],
  ["kata's shards of the cache have room for a zone", cachedIn(" | 1", 100_000), []],
  [
    "the machines that are left take all of the cache's requests",
    cachedIn("3 | 1", 180_000),
    // 180,000 reads and 45,000 fills on two machines of 100,000.
    [fails("overloaded-without-zone", { box: "Redis", share: expect.closeTo(1.125) })],
  ],
])("a cache with one replica: %s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "zone")).toMatchObject(expected);
});

const beforeQuota = (size: string, quota: number) => ({
  box: `Redis | cache | | ${size}`,
  task: { provider: { latency: "ms", maxRate: `${quota} / second` } },
  get: "API->>DB: read rows\nAPI->>Redis: read answers\nopt miss\nAPI->>Bank: call\nend",
});
const overQuota = (perSecond: number) => [
  fails("provider-overloaded-by-lost-keys", { box: "Bank", perSecond: expect.closeTo(perSecond) }),
];

// Of 1,000 gets, 100 miss at the peak, and 250 without a third of the keys.
test.each<ToyCase>([
  ["the misses exceed it", beforeQuota("3 | 1", 200), overQuota(250)],
  ["the only machine has all keys", beforeQuota("1 | 1", 300), overQuota(1_000)],
  ["it has room for the misses", beforeQuota("3 | 1", 300), []],
  ["a second replica keeps the keys", beforeQuota("3 | 2", 200), []],
  ["the peak already exceeds it", beforeQuota("3 | 1", 50), []],
])("a provider's quota behind a cache: %s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "zone")).toMatchObject(expected);
});

test("the size that kata suggests for a cache without replicas survives a zone", () => {
  const verdict = judgeChanged("notification-service", { boxes: "| Redis | cache | | | 1 |" });
  expect(findingsIn(verdict, "zone")).toEqual([]);
});
