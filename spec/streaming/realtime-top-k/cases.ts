/** Worked cases of `realtime-top-k`, for what its generators cannot reach. */
import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/streaming/realtime-top-k/stub.ts";

const ROOMY = { clock: { now: (): number => 0 }, bucketMs: 10, buckets: 2, capacity: 20_000 };

export function sizeCases({ Trending }: Pick<typeof Stub, "Trending">): WorkedCases {
  return {
    "19,999 items are added once each, with a capacity of 20,000": () => {
      const trending = new Trending(ROOMY);
      for (const i of upTo(19_999)) trending.add(`k${i}`);
      const exact = trending.top(20_000).filter(({ count, error }) => count === 1 && error === 0);
      equal(exact.length, 19_999, "the entries of top(20000) with count 1 and error 0");
    },
    "three items of 5,000 characters differ only in the middle": () => {
      const trending = new Trending(ROOMY);
      for (const item of awkward.longKeys(5_000)) trending.add(item);
      equal(
        trending.top(5).map(({ count }) => count),
        [1, 1, 1],
        "the counts",
      );
    },
  };
}
