/** Worked cases for `news-feed`: sizes and values that its generators do not reach. */
import {
  equal,
  neighbors,
  onShortStack,
  stringify,
  throws,
  upTo,
  type WorkedCases,
} from "kata/harness";
import type * as Stub from "../../../katas/case-studies/news-feed/stub.ts";

export function depthCases({ NewsFeed }: Pick<typeof Stub, "NewsFeed">): WorkedCases {
  return {
    "an author posts 130,000 tweets and gains 5 followers on the way; the last reads two pages of one":
      () => {
        const feed = new NewsFeed();
        for (const i of upTo(130_000)) {
          feed.postTweet("b", "hi");
          // The earlier followers let `upTo` notice a slow backfill before the largest one.
          if ((i + 1) % 26_000 === 0) feed.follow(`u${(i + 1) / 26_000}`, "b");
        }
        const cursor = feed.getNewsfeed("u5", 1).nextCursor ?? undefined;
        equal(
          feed.getNewsfeed("u5", 1, cursor).tweets[0]?.id,
          129_999,
          "the ID on the second page",
        );
        equal(feed.deleteTweet("b", 1), true, "deleting the first tweet");
      },
  };
}

export function crowdCases({ NewsFeed }: Pick<typeof Stub, "NewsFeed">): WorkedCases {
  return {
    "a star posts, and is followed by 12,000 users and follows them; the last of them and the star post":
      () => {
        const feed = new NewsFeed();
        feed.postTweet("star", "hi");
        for (const i of upTo(12_000)) {
          feed.follow(`u${i}`, "star");
          feed.follow("star", `u${i}`);
        }
        for (const author of ["u11999", "star"]) feed.postTweet(author, "hi");
        for (const user of ["u11999", "star"])
          equal(
            feed.getNewsfeed(user, 9).tweets.map(({ id }) => id),
            [3, 2, 1],
            `IDs in the feed of ${user}`,
          );
      },
    "with a threshold of Infinity, an author with 38,000 followers posts; most of the stack is in use":
      () => {
        const feed = new NewsFeed({ celebrityThreshold: Infinity });
        for (const i of upTo(38_000)) feed.follow(`u${i}`, "star");
        onShortStack(() => feed.postTweet("star", "hi"));
        equal(feed.getNewsfeed("u37999", 9).tweets.length, 1, "tweets in the last follower's feed");
      },
  };
}

export function damagedCursorCases({ NewsFeed }: Pick<typeof Stub, "NewsFeed">): WorkedCases {
  return {
    "a cursor comes back with a character that no cursor may have": () => {
      const feed = new NewsFeed();
      for (let i = 0; i < 12; i += 1) feed.postTweet("a", "hi");
      const cursor = feed.getNewsfeed("a", 1).nextCursor ?? "";
      for (const damaged of neighbors(cursor).filter((it) => /[^\w-]/.test(it)))
        throws(
          () => feed.getNewsfeed("a", 1, damaged),
          "TypeError",
          `the cursor ${stringify(damaged)}`,
        );
    },
  };
}
