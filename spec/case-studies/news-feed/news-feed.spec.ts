/** Properties of `news-feed`. Rule numbers refer to its README.md. */
import { call, defineSpec, holds, notIntegersIn, stringify, system } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/news-feed/stub.ts";
import { crowdCases, damagedCursorCases, depthCases } from "./cases.ts";
import { crossing, flipping, mixed, oddInput, paging } from "./inputs.ts";
import { NaiveFeed } from "./model.ts";
import { withCursors } from "./player.ts";

defineSpec<typeof Stub>("news-feed", ({ NewsFeed }, check) => {
  const feeds = system({ NewsFeed }, (it, options: Stub.NewsFeedOptions) =>
    withCursors(new it.NewsFeed({ ...options })),
  );
  const likeNaive = feeds.against({ NewsFeed: NaiveFeed });
  const withTweets = (count: number): Stub.NewsFeed => {
    const feed = new NewsFeed();
    for (let i = 0; i < count; i += 1) feed.postTweet("a", "hi");
    return feed;
  };

  check.model(
    "matches-model",
    {
      claim: "every answer matches filtering one list of all tweets",
      rule: [1, 2, 3, 4, 5],
      points: 35,
      runs: 40,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "backfill-and-removal",
    {
      claim: "following and unfollowing apply to all of an author's tweets at once",
      rule: [2, 3],
      points: 15,
      runs: 40,
    },
    flipping,
    likeNaive,
  );

  check.model(
    "stable-pagination",
    {
      claim: "a cursor continues right after its page, whatever has changed, back to tweet 1",
      rule: [2, 5, 6],
      points: 25,
      runs: 50,
      cases: depthCases({ NewsFeed }),
    },
    paging,
    likeNaive,
  );

  check.model(
    "threshold-crossing",
    {
      claim: "an author who crosses the celebrity threshold loses and duplicates no tweet",
      rule: 7,
      points: 15,
      runs: 50,
      cases: crowdCases({ NewsFeed }),
    },
    crossing,
    likeNaive,
  );

  check.model(
    "odd-input",
    {
      claim: "odd names, content and IDs are not special",
      rule: 8,
      points: 2,
      runs: 10,
      polish: true,
    },
    mixed.with({ hostileKeys: true, stories: oddInput }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a feed", rule: 8, points: 3, runs: 15, polish: true },
    mixed,
    feeds,
  );

  check.vector(
    "cursor-format",
    { claim: "a cursor is safe in a URL", rule: 9, points: 2, polish: true },
    [2, 10, 100].map((tweets) => ({ tweets })),
    ({ tweets }) => {
      const cursor = withTweets(tweets).getNewsfeed("a", 1).nextCursor;
      holds(/^[\w-]+$/.test(cursor ?? ""), "nextCursor", "only A-Z a-z 0-9 _ -", stringify(cursor));
    },
  );

  const badContents = ["", "x".repeat(281), "😀".repeat(281), "e\u0301".repeat(141)];
  const badCursors = ["", " ", " 1", "1 ", "1\n", "1.5", "MQ==", "é"];
  check.refuses(
    "bad-input",
    {
      claim: "bad input is refused and changes nothing",
      rule: 9,
      points: 3,
      polish: true,
      cases: damagedCursorCases({ NewsFeed }),
    },
    {
      given: () => withTweets(1),
      // Only a post shows whether an ID was used up.
      unchanged: (feed) => ({
        unusedIds: feed.postTweet("b", "hi") - feed.getNewsfeed("b", 10).tweets.length - 1,
        page: feed.getNewsfeed("a", 10),
      }),
      RangeError: ["a", "stranger"].flatMap((user) => [
        ...badContents.map((content) => call("postTweet", user, content)),
        ...notIntegersIn(1, 200).map((limit) => call("getNewsfeed", user, limit)),
      ]),
      TypeError: ["a", "stranger"].flatMap((user) =>
        badCursors.map((cursor) => call("getNewsfeed", user, 10, cursor)),
      ),
    },
  );
});
