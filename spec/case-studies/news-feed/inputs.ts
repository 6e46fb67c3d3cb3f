/** Scripts of calls for `news-feed`. */
import { arg, awkward, call, FRAGILE_TEXT, scripts, type Step } from "kata/harness";
import type { NewsFeedOptions } from "../../../katas/case-studies/news-feed/stub.ts";
import { LATEST, PREVIOUS } from "./player.ts";

const times = (length: number, make: (i: number) => Step): Step[] =>
  Array.from({ length }, (_, i) => make(i));

const user = arg.key(["a", "b", "c"]);
const content = arg.value(["hi", "yo"], [" Hi\n", FRAGILE_TEXT, "x".repeat(280)]);
const cursor = arg.optional([LATEST, LATEST, PREVIOUS]);

export const mixed = scripts<NewsFeedOptions>({
  setup: { celebrityThreshold: arg.optional(arg.wide([0, 1, Infinity], awkward.count(0, 6))) },
  writes: {
    postTweet: [6, user, content],
    follow: [4, user, user],
    unfollow: [2, user, user],
    deleteTweet: [4, user, arg.oneOf([1, 2, 3, 4, 5, 7], [0, 1_000, 2 ** 32 + 1])],
  },
  reads: { getNewsfeed: [4, user, arg.integer(1, 200, [10, 1, 2, 3]), cursor] },
  maxSteps: 40,
  historySteps: 600,
  maxSize: 300,
});

export const flipping = mixed.only("postTweet", "follow", "unfollow", "getNewsfeed").with({
  writes: { unfollow: [4, user, user] },
  reads: { getNewsfeed: [4, user, [10]] },
});

const pages = (reader: string): Step[] => times(7, () => call("getNewsfeed", reader, 200, LATEST));

export const paging = mixed.with({
  writes: { follow: [2, ["a"], user], unfollow: [1, ["a"], user] },
  reads: { getNewsfeed: [8, ["a"], [1, 2, 3], cursor] },
  stories: [
    // The next page must start right after tweet 3, though 2 was not in the feed at the time.
    [
      ...["a", "b", "a"].map((author) => call("postTweet", author, "hi")),
      call("getNewsfeed", "a", 1),
      call("follow", "a", "b"),
      call("getNewsfeed", "a", 1, LATEST),
    ],
    // Deletions take the cursor's tweet and the 99 below it.
    [
      call("follow", "a", "b"),
      ...times(102, () => call("postTweet", "b", "hi")),
      call("getNewsfeed", "a", 1),
      ...times(100, (i) => call("deleteTweet", "b", i + 3)),
      ...times(2, () => call("getNewsfeed", "a", 1, LATEST)),
    ],
    // More tweets than a capped inbox or backfill holds, from 300 authors.
    [
      ...times(300, (i) => call("follow", "a", `u${i}`)),
      ...times(1_300, (i) => call("postTweet", `u${i < 300 ? i : 0}`, "hi")),
      call("follow", "b", "u0"),
      ...["a", "b"].flatMap(pages),
    ],
    // The feed ends just before the end of the largest page, at it, or just after it.
    [
      ...times(198, () => call("postTweet", "a", "hi")),
      ...times(3, () => call("postTweet", "a", "hi")).flatMap((post) => [
        post,
        call("getNewsfeed", "a", 200),
      ]),
    ],
  ].map((steps) => ({ setup: {}, steps })),
});

/** One author whose follower count keeps crossing the threshold. */
export const crossing = flipping.with({
  setup: { celebrityThreshold: [1, 2] },
  writes: {
    postTweet: [4, ["star"], ["hi"]],
    follow: [4, user, ["star"]],
    unfollow: [3, user, ["star"]],
    deleteTweet: [1, ["star"], [1, 2, 3, 4]],
  },
});

/** They collide in a plain object, or when they are joined. */
const NAMES = ["__proto__", "constructor", "a", "a:a", "aa", "A", "", " ", "\ud800"];
export const oddInput = [
  [
    ...NAMES.map((name) => call("postTweet", name, "hi")),
    ...NAMES.flatMap((one) => NAMES.map((other) => call("follow", one, other))),
    ...NAMES.map((name, i) => call("unfollow", name, NAMES.at(i - 1))),
    ...NAMES.map((name) => call("getNewsfeed", name, 10)),
  ],
  [
    ...["😀", "\ud800", " ", "\n"].map((character) =>
      call("postTweet", "a", character.repeat(280)),
    ),
    ...[-1, 1.5, Number.NaN].map((id) => call("deleteTweet", "a", id)),
    call("getNewsfeed", "a", 10),
  ],
].map((steps) => ({ setup: {}, steps }));
