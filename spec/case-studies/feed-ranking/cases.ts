/** Worked cases for `feed-ranking`: sizes and values that its generators do not reach. */
import { close, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/feed-ranking/stub.ts";

const OPTIONS = {
  clock: { now: (): number => 0 },
  affinityHalfLifeMs: 20,
  postHalfLifeMs: 10,
  maxRun: 1,
};

export function varietyCases({ FeedRanker }: Pick<typeof Stub, "FeedRanker">): WorkedCases {
  return {
    "with maxRun 1, only the worst of 5,000 candidates, p0, has another author": () => {
      const posts = Array.from(upTo(5_000), (i) => ({
        id: `p${i}`,
        author: i === 0 ? "b" : "a",
        weight: i + 1,
        createdAtMs: 0,
      }));
      equal(new FeedRanker({ ...OPTIONS }).rank(posts, 3), ["p4999", "p0", "p4998"], "the top 3");
    },
  };
}

export function authorCases({ FeedRanker }: Pick<typeof Stub, "FeedRanker">): WorkedCases {
  return {
    "the reader likes 12,000 authors, once each": () => {
      const ranker = new FeedRanker({ ...OPTIONS });
      for (const i of upTo(12_000)) ranker.interact(`a${i}`, 1);
      for (const author of ["a0", "a11999"])
        close(ranker.affinity(author), 2, `the affinity for ${author}`, 1e-9);
    },
  };
}
