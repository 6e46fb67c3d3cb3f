import { expect, test } from "vitest";
import { blockingFindings } from "../../../fixtures/blocking-findings.ts";

test.for([
  ["pointers(authorID pk, tweetID pk)", "1h", 4, true],
  ["pointers(authorID pk, tweetID pk)", "1h", 3, false],
  ["pointers(authorID pk, tweetID pk)", "30s", 4, false],
  ["pointers(tweetID pk, preview)", "1h", 4, false],
  ["pointers(authorID pk, tweetCount)", "1h", 4, false],
] as const)("%s, cached for %s in edition %i", ([table, ttl, edition, isStale]) => {
  const read = `Tweet cache: read pointers [ttl=${ttl}]\nFeed service->>Tweets DB: read pointers`;
  const edits: [string, string][] = [
    ["follows(", `${table}\nfollows(`],
    ["Feed cache: write celebrityTweets", "Tweets DB: write pointers"],
    ["Feed cache: read celebrityTweets", read],
  ];
  expect(blockingFindings("twitter", edits, edition).includes("stale-cache")).toBe(isStale);
});

test.for([
  [3, false],
  [4, true],
] as const)(
  "a write of other data is named as the invalidation, in edition %i",
  ([edition, isStale]) => {
    const edits: [string, string][] = [
      ["ttl=1m", "ttl=1d, linksInRedisStep=remove.delete-clicks"],
      ["delete links", "delete clicks"],
    ];
    expect(blockingFindings("url-shortener", edits, edition)).toEqual(
      isStale ? ["stale-cache"] : [],
    );
  },
);
