/** Budgets of `news-feed`. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/news-feed/stub.ts";

const PAGE = 20;
const HISTORY = [1_500, 12_000, 96_000];

const namesOf = (prefix: string, length: number): string[] =>
  Array.from({ length }, (_, i) => `${prefix}-${i}`);

export const bench = defineBench<typeof Stub>("news-feed", {
  workloads: [
    {
      id: "heavy-reader",
      rule: 10,
      what: "5 posts, and 10 pages of 200 for users who follow 300 authors",
      maxRatio: 30,
      setup: ({ NewsFeed }) => {
        const feed = new NewsFeed();
        const [authors, readers] = [namesOf("author", 320), namesOf("reader", 10)];
        for (const [r, reader] of readers.entries()) {
          for (let i = 0; i < 300; i += 1) feed.follow(reader, authors[(25 * r + 3 * i) % 320]!);
        }
        const random = new SeededRandom(1);
        // About a page for each author.
        for (let i = 0; i < 64_000; i += 1) feed.postTweet(authors[random.below(320)]!, "hi");
        return postsAndReads(feed, authors, readers, 200);
      },
    },
  ],
  growth: [
    {
      id: "celebrity-post",
      rule: 10,
      what: "a celebrity's post and two reads, by number of followers",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.4,
      setup: ({ NewsFeed }, size) => {
        const feed = new NewsFeed({ celebrityThreshold: 100 });
        const fans = namesOf("fan", size);
        for (const fan of fans) feed.follow(fan, "star");
        return postsAndReads(feed, ["star"], fans.slice(0, 200), PAGE);
      },
    },
    {
      id: "quiet-reader",
      rule: 10,
      what: "a read, by number of newer tweets from strangers",
      sizes: HISTORY,
      maxExcess: 0.5,
      setup: ({ NewsFeed }, size) => {
        const { feed, readers } = community(new NewsFeed());
        for (let i = 0; i < size; i += 1) feed.postTweet(`stranger-${i % 100}`, "hi");
        return inBatches(readers, readers.length, (reader) => feed.getNewsfeed(reader, PAGE));
      },
    },
    {
      id: "long-history",
      rule: 10,
      what: "a first page and a page at an old cursor, by length of the feed",
      sizes: HISTORY,
      maxExcess: 0.5,
      setup: ({ NewsFeed }, size) => {
        const { feed, readers, authors } = community(new NewsFeed());
        const cursors = new Map(readers.map((it) => [it, feed.getNewsfeed(it, PAGE).nextCursor!]));
        for (let i = 0; i < size; i += 1) feed.postTweet(authors[i % authors.length]!, "hi");
        return inBatches(readers, readers.length, (reader) => {
          feed.getNewsfeed(reader, PAGE);
          feed.getNewsfeed(reader, PAGE, cursors.get(reader));
        });
      },
    },
  ],
  memory: [
    {
      id: "deleted-tweets",
      rule: 11,
      what: "each of 20,000 deleted tweets that 10 users had in their feeds",
      elements: 20_000,
      // Room for a slot or two in a table by ID. A tweet that is kept takes over 60 bytes.
      maxBytes: 30,
      fill: ({ NewsFeed }) => {
        const { feed, readers, authors } = community(new NewsFeed());
        const authorOf = (i: number): string => authors[i % authors.length]!;
        for (let round = 0; round < 200; round += 1) {
          const ids = Array.from({ length: 100 }, (_, i) =>
            feed.postTweet(authorOf(i), `${round} ${i}`),
          );
          for (const [i, id] of ids.entries()) feed.deleteTweet(authorOf(i), id);
        }
        for (const user of [...readers, ...authors]) feed.getNewsfeed(user, 200);
        return feed;
      },
    },
  ],
});

function postsAndReads(
  feed: Stub.NewsFeed,
  authors: string[],
  readers: string[],
  limit: number,
): () => void {
  const random = new SeededRandom(2);
  const anyOf = (names: string[]): string => names[random.below(names.length)]!;
  return () => {
    for (let i = 0; i < 5; i += 1) {
      feed.postTweet(anyOf(authors), "hi");
      feed.getNewsfeed(anyOf(readers), limit);
      feed.getNewsfeed(anyOf(readers), limit);
    }
  };
}

/** Ten readers who follow the same five authors, with 50 tweets in all. */
function community(feed: Stub.NewsFeed): {
  feed: Stub.NewsFeed;
  readers: string[];
  authors: string[];
} {
  const [readers, authors] = [namesOf("reader", 10), namesOf("author", 5)];
  for (const reader of readers) for (const author of authors) feed.follow(reader, author);
  for (let i = 0; i < 50; i += 1) feed.postTweet(authors[i % authors.length]!, "hi");
  return { feed, readers, authors };
}
