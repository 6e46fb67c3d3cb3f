/** Judges `realtime-top-k` by the rules in katas/streaming/realtime-top-k/README.md. */
import {
  arg,
  badOptions,
  call,
  callAt,
  defineSpec,
  notIntegersIn,
  scripts,
  system,
  zipfIndexes,
} from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/streaming/realtime-top-k/stub.ts";
import { sizeCases } from "./cases.ts";
import { exactCounts, type Setup } from "./referee.ts";

const item = arg.key("abcdefg".split(""));

const mixed = scripts<Setup>({
  setup: {
    bucketMs: arg.integer(1, 1e12, [10, 3]),
    buckets: arg.integer(1, 60, [2, 1, 3]),
    capacity: arg.integer(1, 20_000, [2, 1, 3, 4]),
  },
  writes: { add: [8, item, arg.optional(arg.integer(1, 2 ** 32 + 1, [2, 5, 20]))] },
  reads: { top: [3, arg.integer(0, Infinity, [10, 1, 2])] },
  gapsMs: [0, 0, 0, 0, 0, 1, 4, 10],
  maxSteps: 40,
  historySteps: 400,
  maxSize: 300,
});

/** An item leaves the window at the very start of a bucket, whatever its length. */
const boundaries = [49, 103, 2 ** 32 + 1].flatMap((bucketMs) =>
  [1, 2, 60].map((buckets) => ({
    setup: { bucketMs, buckets, capacity: 20 },
    steps: [
      callAt(0, "add", "a"),
      callAt(buckets * bucketMs - 1, "top", 1),
      callAt(buckets * bucketMs, "top", 1),
    ],
  })),
);

/** A few hot items and a long tail, over four buckets. */
const skewed = {
  setup: { bucketMs: 250, buckets: 3, capacity: 20 },
  steps: zipfIndexes(1_000, 500).map((index, atMs) =>
    atMs % 250 === 249 ? callAt(atMs, "top", 100) : callAt(atMs, "add", `tag${index}`),
  ),
};

defineSpec<typeof Stub>("realtime-top-k", ({ Trending }, check) => {
  const trending = system(
    { Trending },
    (it, setup: Setup, { clock }) => new it.Trending({ ...setup, clock }),
    { ignores: ["add"] },
  );
  const judged = trending.refereedBy(exactCounts);

  check.referee(
    "exact-when-small",
    {
      claim: "with counters to spare, top lists the exact counts of the window",
      rule: [1, 3, 5],
      points: 20,
      runs: 30,
      cases: sizeCases({ Trending }),
    },
    mixed.with({ setup: { capacity: [20] }, stories: boundaries }),
    judged,
  );

  check.referee(
    "one-bucket",
    {
      claim: "a full bucket keeps its frequent items, and says how wrong each count may be",
      rule: [2, 4],
      points: 25,
      runs: 60,
    },
    mixed.with({ setup: { buckets: [1], bucketMs: [10], capacity: [2, 3, 4] }, gapsMs: [] }),
    judged,
  );

  check.referee(
    "merged-buckets",
    {
      claim: "the bounds also allow for buckets that have no counter for an item",
      rule: [2, 4],
      points: 25,
      runs: 50,
    },
    mixed.with({ setup: { bucketMs: [10], buckets: [2, 3], capacity: [2, 3] }, stories: [skewed] }),
    judged,
  );

  check.referee(
    "any-stream",
    {
      claim: "every list is within the bounds of the true counts",
      rule: [1, 2, 3, 4, 5],
      points: 20,
      runs: 30,
    },
    mixed,
    judged,
  );

  check.referee(
    "odd-input",
    {
      claim: "any string is an item, and a clock that steps back stands still",
      rule: 8,
      points: 4,
      runs: 30,
      polish: true,
    },
    mixed.with({ setup: { capacity: [20, 3] }, hostileKeys: true, gapsMs: [0, 4, 10, -12] }),
    judged,
  );

  const create = (changes: Partial<Setup> = {}): Stub.Trending =>
    new Trending({ clock: new VirtualClock(), bucketMs: 10, buckets: 2, capacity: 2, ...changes });
  const range = [1, Number.MAX_SAFE_INTEGER] as const;

  check.throws(
    "bad-options",
    {
      claim: "an option that is not an integer >= 1 is a RangeError",
      rule: 7,
      points: 1,
      polish: true,
    },
    badOptions("Trending", { bucketMs: range, buckets: range, capacity: range }, create),
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad count or k is a RangeError and changes nothing",
      rule: 7,
      points: 2,
      polish: true,
    },
    {
      given: create,
      unchanged: (made) => made.top(10),
      RangeError: [
        ...notIntegersIn(...range).map((count) => call("add", "a", count)),
        ...notIntegersIn(0, Number.MAX_SAFE_INTEGER).map((k) => call("top", k)),
      ],
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change the list", rule: 8, points: 3, runs: 10, polish: true },
    mixed.withoutSweep(),
    trending,
  );
});
