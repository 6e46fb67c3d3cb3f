import { expect, test } from "vitest";
import { findingsAt, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { asks, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy } from "../../../fixtures/toy-design.ts";

const rows = { shardKeys: { userID: {}, adID: {} } };
const choices = [{ data: "rows", keys: ["adID", "userID"] }];

test.each([
  // The database costs more, so kata sizes the service.
  ["API | service", []],
  // The service has a size, and kata asks for no second one.
  ["DB | sql", []],
  ["DB | sql | | 2", [asks("copies-missing", { box: "DB" })]],
  ["DB | sql | | 2 | 3", [asks("shard-key-missing", { box: "DB", choices })]],
  ["DB | sql | | 2 | 3 | userID", []],
  ["DB | sql | | 1 | 3", []],
  // Neither the busiest service nor a store of the task's data.
  ["Worker | worker", []],
  ["Redis | cache", []],
])("%s", (box, expected) => {
  const put = "API->>DB: write rows\nAPI->>Worker: notify\nWorker->>Redis: write log";
  expect(findingsIn(judgeToy({ rows, box, put, edition: 3 }), "sizes")).toMatchObject(expected);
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

test.each([
  ["twitter", "Tweets DB"],
  ["netflix", "Transcoder"],
  ["payments", "Payment service"],
])("of %s, only the costliest box is asked for: %s", (slug, box) => {
  const faults = findingsIn(judgeChanged(slug, { isUnsized: true }, 3), "sizes");
  expect(faults.map(({ params }) => params)).toMatchObject([{ box }]);
});

test("a costly service is not asked for once another box has a size", () => {
  const boxes = "| Ledger DB | sql | | 1 | 3 | |";
  expect(findingsIn(judgeChanged("payments", { boxes, isUnsized: true }, 3), "sizes")).toEqual([]);
});

test("a store that kata gives several shards still needs a partition key", () => {
  const boxes = "| Tweets DB | kv | | 120 | 3 | tweetID |\n| Follows DB | sql | | | | |";
  expect(findingsIn(judgeChanged("twitter", { boxes, isUnsized: true }, 3), "sizes")).toMatchObject(
    [asks("shard-key-missing", { box: "Follows DB" })],
  );
});

test("a replication factor alone leaves the shards to be asked for", () => {
  const verdict = judgeChanged(
    "twitter",
    {
      boxes: "| Tweets DB | kv | | | RF=3 | tweetID |",
      isUnsized: true,
    },
    3,
  );
  expect(findingsAt(verdict, "sizes")).toContainEqual({
    rule: "shards-missing",
    params: { box: "Tweets DB", hasCopies: true },
  });
  expect(findingsAt(verdict, "peak")).toEqual([]);
});
