import { expect, test } from "vitest";
import { blockingFindings } from "../../../fixtures/blocking-findings.ts";

test.for([
  ["pointers(authorID pk, tweetID pk)", "1h", true],
  ["pointers(authorID pk, tweetID pk)", "30s", false],
  ["pointers(tweetID pk, preview)", "1h", false],
  ["pointers(authorID pk, tweetCount)", "1h", false],
] as const)("%s, cached for %s", ([table, ttl, isStale]) => {
  const read = `Tweet cache: read pointers [ttl=${ttl}]\nFeed service->>Tweets DB: read pointers`;
  const edits: [string, string][] = [
    ["follows(", `${table}\nfollows(`],
    ["Feed cache: write celebrityTweets", "Tweets DB: write pointers"],
    ["Feed cache: read celebrityTweets", read],
  ];
  expect(blockingFindings("twitter", edits).includes("stale-cache")).toBe(isStale);
});

test("a write of other data cannot be named as the invalidation", () => {
  const edits: [string, string][] = [
    ["ttl=1m", "ttl=1d, linksInRedisStep=remove.delete-clicks"],
    ["delete links", "delete clicks"],
  ];
  expect(blockingFindings("url-shortener", edits)).toEqual(["stale-cache"]);
});
