import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { asksFor, costsPoints, fails, findingsIn } from "../../../fixtures/findings.ts";
import { gatesOf, judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const shardKeys = { userID: {}, adID: { hotShare: 0.25 }, rowID: { scatters: ["get"] } };
const sharded = (shards: number, key: string) => ({
  box: `DB | sql | | ${shards} | 3 | ${key}`,
  rows: { shardKeys },
});
const CORE = { task: { coreRequests: ["get"] } };

test.each<ToyCase>([
  ["an even key that the reader knows", sharded(9, "userID"), []],
  ["a shard with twice its share", sharded(8, "adID"), []],
  [
    "a shard with more than that",
    sharded(9, "adID"),
    [costsPoints("hot-shard", { key: "adID", share: 0.25, shards: 9 })],
  ],
  [
    "a read of all shards",
    sharded(5, "rowID"),
    [costsPoints("read-of-all-shards", { request: "get" })],
  ],
  [
    "a core request's read of four shards",
    { ...sharded(4, "rowID"), ...CORE },
    [costsPoints("read-of-all-shards")],
  ],
  [
    "a core request's read of five shards",
    { ...sharded(5, "rowID"), ...CORE },
    [fails("read-of-all-shards")],
  ],
  [
    "a read of all shards that no key avoids",
    { ...sharded(5, "rowID"), rows: { shardKeys: { rowID: shardKeys.rowID } } },
    [],
  ],
])("%s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "shardKeys")).toMatchObject(expected);
});

test.each([
  [
    "twitter",
    "| Tweets DB | kv | | 120 | 3 | time |",
    fails("hot-shard", { box: "Tweets DB", shards: 120, share: 1 }),
  ],
  [
    "payments",
    "| Ledger DB | sql | | 16 | 3 | account |",
    costsPoints("hot-shard", { data: "ledger", key: "accountID", share: 0.25 }),
  ],
  [
    "twitter",
    "| Feed cache | kv | | 800 | 3 | tweetID |",
    fails("read-of-all-shards", {
      request: "feed",
      data: "feeds",
      key: "tweetID",
      box: "Feed cache",
      shards: 800,
    }),
  ],
])("%s with %s", (slug, boxes, expected) => {
  expect(findingsIn(judgeChanged(slug, { boxes }), "shardKeys")).toMatchObject([expected]);
});

test("without prepared feeds, tweets that are sharded by their ID are read from every shard", () => {
  const feed = `Client->>Gateway: feed
    Gateway->>Feed service: feed
    Feed service->>Follows DB: read follows
    Feed service->>Tweets DB: read tweets [knows=none]`;
  expect(findingsIn(judgeChanged("twitter", { requests: { feed } }), "shardKeys")).toMatchObject([
    fails("read-of-all-shards", { data: "tweets" }),
  ]);
});

test("a cache's partition key is judged if the sheet states one", () => {
  const gatesWith = (key: string) =>
    judgeChanged("uber", { boxes: `| Geo index | cache | | 12 | 2 | ${key} |` }).missedGates;
  expect([gatesWith("cell"), gatesWith("driverID")]).toEqual([[], ["shardKeys"]]);
});

test.each([
  ["", Array.from({ length: 3 }, () => asksFor("knows", "ask-key-known"))],
  ["knows=rowID", []],
  ["where=row_id:?", []],
  ["knows=none", [fails("box-overloaded"), fails("read-of-all-shards")]],
])(
  "an earlier read may supply the key, and the load waits for that answer: %j",
  (answer, expected) => {
    const get = `API->>Search: read ids\nAPI->>DB: read rows [${answer}]`;
    const toy = { ...sharded(9, "rowID"), ...CORE, getTask: { rate: "100000 / second" }, get };
    const box = `${toy.box}\nAPI | service | 60\nSearch | cache | | 2 | 2`;
    const put = "API->>DB: write rows\nAPI->>Search: write ids";
    expect(gatesOf({ ...toy, box, put })).toMatchObject(expected);
  },
);

test.each([
  ["", []],
  ["2", [fails("hot-shard")]],
])("a hot shard is no fault where only kata has split the box: %j shards", (shards, expected) => {
  const verdict = judgeToy({
    box: `DB | sql | | ${shards} | | adID`,
    rows: { shardKeys: { adID: { hotShare: 1 } } },
    putTask: { rate: "1 / second" },
    getTask: { counts: { "read clicks": 40 } },
    put: "API->>DB: write rows + write clicks",
    get: "API->>DB: read rows\nAPI->>DB: read clicks",
  });
  expect(findingsIn(verdict, "shardKeys")).toMatchObject(expected);
});
