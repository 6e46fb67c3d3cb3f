import { expect, test } from "vitest";
import { findingsAt, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { asks, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy } from "../../../fixtures/toy-design.ts";

const rows = { shardKeys: { userID: {}, adID: {} } };
const choices = [{ data: "rows", keys: ["adID", "userID"] }];

test.each([
  ["API | service", []],
  ["DB | sql", []],
  ["DB | sql | | 2", [asks("ask-partition-keys")]],
  ["DB | sql | | 2 | 3", [asks("ask-partition-keys")]],
  ["DB | sql | | 2 | 3 | userID", []],
  ["DB | sql | | 1 | 3", []],
  // Neither the busiest service nor a store of the task's data.
  ["Worker | worker", []],
  ["Redis | cache", []],
])("%s", (box, expected) => {
  const put = "API->>DB: write rows\nAPI->>Worker: notify\nWorker->>Redis: write log";
  expect(findingsIn(judgeToy({ rows, box, put }), "sizes")).toMatchObject(expected);
});

test("a search index needs no key, since it splits by document", () => {
  const put = "API->>DB: write rows\nAPI->>Search: write rows";
  expect(findingsIn(judgeToy({ rows, box: "Search | search | | 2 | 2", put }), "sizes")).toEqual(
    [],
  );
});

test("a key that fits none of a store's data is asked about", () => {
  const verdict = judgeToy({ rows, box: "DB | sql | | 2 | 3 | other" });
  expect(findingsIn(verdict, "sizes")).toMatchObject([
    asks("shard-key-unknown", { key: "other", choices }),
  ]);
});

test("a store that kata gives several shards still needs a partition key", () => {
  const boxes = "| Tweets DB | kv | | 120 | 3 | tweetID |\n| Follows DB | sql | | | | |";
  expect(findingsIn(judgeChanged("twitter", { boxes, isUnsized: true }), "sizes")).toMatchObject([
    asks("ask-partition-keys"),
  ]);
});

test("a replication factor alone leaves the shards to kata", () => {
  const verdict = judgeChanged("twitter", {
    boxes: "| Tweets DB | kv | | | RF=3 | tweetID |",
    isUnsized: true,
  });
  expect(findingsAt(verdict, "sizes")).toEqual([]);
  expect(findingsAt(verdict, "peak")).toEqual([]);
});
