import { expect, test } from "vitest";
import { gradeChanged, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { CACHED_READ, judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

/** Two servers take 10,000 requests a second. Each call to DB adds a twentieth of a request. */
const twoServers = (gets: number) => ({
  box: "API | service | 2",
  getTask: { rate: `${gets} / second` },
});
const IN_CACHE = { put: "API->>Redis: write rows", get: "API->>Redis: read rows" };
const provider = (maxRate: number) => ({
  task: { provider: { latency: "ms", maxRate: `${maxRate} / second` } },
  put: "API->>DB: write rows\nAPI->>Bank: call",
});

test.each<ToyCase>([
  ["servers at 94.5%", twoServers(8_000), []],
  [
    "servers at 105%",
    twoServers(9_000),
    [
      fails("box-overloaded", {
        box: "API",
        share: expect.closeTo(1.05),
        amount: 10_500,
        machines: 2,
      }),
    ],
  ],
  [
    "a database at 100% from reads, and 10% from writes",
    { box: "API | service | 99", getTask: { rate: "90000 / second" } },
    [
      {
        ...fails("box-overloaded", { box: "DB", share: expect.closeTo(1.1) }),
        note: { rule: "needs-shards-or-replicas" },
      },
    ],
  ],
  [
    "one shard of four with all 11,000 writes",
    {
      box: "DB | sql | | 4 | 3 | time",
      rows: { shardKeys: { userID: {} } },
      putTask: { rate: "11000 / second" },
    },
    [
      {
        ...fails("box-overloaded", { isOnOneShard: true }),
        note: { rule: "needs-other-partition-key" },
      },
    ],
  ],
  ["70 TB in one SQL shard", { rows: { total: "70 * TB" } }, []],
  [
    "71 TB in one SQL shard",
    { rows: { total: "71 * TB" } },
    [fails("store-full", { box: "DB", bytes: 71e12, roomBytes: 70e12 })],
  ],
  ["71 TB in two SQL shards", { rows: { total: "71 * TB" }, box: "DB | sql | | 2 | 3" }, []],
  ["65 GB in a cache before a store", { rows: { total: "65 * GB" }, get: CACHED_READ }, []],
  [
    "65 GB in a cache alone",
    { rows: { total: "65 * GB", loss: "rebuilt" }, ...IN_CACHE },
    [fails("store-full", { box: "Redis", roomBytes: 64e9 })],
  ],
  ["1,000 calls to a provider that takes 1,000", provider(1_000), []],
  [
    "1,000 calls to a provider that takes 999",
    provider(999),
    [fails("provider-overloaded", { box: "Bank", perSecond: 1_000, limit: 999 })],
  ],
])("%s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "peak")).toMatchObject(expected);
});

test("five servers for Twitter's feeds are loaded four to five times over", () => {
  const verdict = judgeChanged("twitter", { boxes: "| Feed service | service | 5 |" });
  expect(findingsIn(verdict, "peak")).toMatchObject([
    fails("box-overloaded", { box: "Feed service", share: expect.closeTo(4.5, 0) }),
  ]);
});

test("a box at 154% fails a sheet", () => {
  const changes = { boxes: "| Tweet service | service | 4 |" };
  expect(findingsIn(judgeChanged("twitter", changes), "peak")).toMatchObject([
    fails("box-overloaded", { box: "Tweet service" }),
  ]);
  expect(gradeChanged("twitter", changes).reached).toBe(false);
});
