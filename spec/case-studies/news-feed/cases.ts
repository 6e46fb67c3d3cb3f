/** Worked cases for `news-feed`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/news-feed/stub.ts";

export function depthCases({ NewsFeed }: Pick<typeof Stub, "NewsFeed">): WorkedCases {
  return {
    "an author posts 70,000 tweets, and a new follower reads two pages of one": () => {
      const feed = new NewsFeed();
      for (const _ of upTo(70_000)) feed.postTweet("b", "hi");
      feed.follow("a", "b");
      const cursor = feed.getNewsfeed("a", 1).nextCursor ?? undefined;
      equal(feed.getNewsfeed("a", 1, cursor).tweets[0]?.id, 69_999, "the ID on the second page");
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
  };
}
