/** Timed scripts of calls for `least-bandwidth`. */
import { arg, callAt, scripts, type Script, type Step } from "kata/harness";
import { backendId } from "../pools/backend-ids.ts";

export interface Setup {
  /** The backends that are added first. */
  readonly backends: readonly string[];
  readonly bucketMs?: number | undefined;
  readonly buckets?: number | undefined;
}
type Story = Script<Setup, Step>;

const id = backendId(3);

/** Traffic spread across the largest window, then read as it expires. */
const widestWindow: Story = {
  setup: { backends: ["a"], bucketMs: 1, buckets: 3_600 },
  steps: [
    ...Array.from({ length: 300 }, (_, i) => callAt(12 * i, "record", "a", i + 1)),
    ...[3_599, 3_600, 7_187, 7_188, 2 ** 52].map((ms) => callAt(ms, "load", "a")),
  ],
};

/** More than 32 bits of traffic expire, while a later bucket stays. */
const heavyBucket: Story = {
  setup: { backends: ["a"] },
  steps: [
    callAt(0, "record", "a", 2 ** 40),
    callAt(0, "record", "a", 7),
    callAt(1_000, "record", "a", 1),
    callAt(14_000, "load", "a"),
  ],
};

export const mixed = scripts<Setup>({
  setup: {
    backends: [["a", "b"], [], ["b", "a", "c"], ["a"]],
    bucketMs: arg.optional(arg.integer(1, 2 ** 32 + 1, [1_000, 700, 2_500])),
    buckets: arg.optional(arg.integer(1, 3_600, [3, 1, 2, 6])),
  },
  writes: {
    add: [1, id],
    record: [8, id, arg.integer(0, 2 ** 40, [5, 1, 2, 0, 1_000])],
    remove: [1, id],
  },
  // `pick` comes first, because `load` would hide a `pick` that fails to expire old buckets.
  reads: { pick: [4], load: [4, id], mbps: [2, id] },
  gapsMs: [0, 0, 1, 499, 500, 1_000, 3_000, 9_000],
  // Longer silences are left to a budget.
  maxPauseMs: 10_000_000,
  stories: [heavyBucket, widestWindow],
});

export const picking = mixed
  .only("add", "record", "remove", "pick")
  .with({ reads: { pick: [8] }, maxSteps: 60 });

export const silences = mixed.only("record", "pick", "load").with({
  setup: { backends: [["a", "b"]] },
  gapsMs: [0, 0, 0, 1_000_000],
});

/** Bytes are read in the last millisecond of their window and in the next, with or without a read before. */
const boundaries = [
  {},
  { bucketMs: 7, buckets: 3 },
  { bucketMs: 1, buckets: 1 },
  { bucketMs: 49, buckets: 1 },
  { bucketMs: 103, buckets: 2 },
].flatMap((options) =>
  [0, 999, 1_700_000_000_600, 2 ** 45].flatMap((atMs) => {
    const { bucketMs = 1_000, buckets = 14 } = options;
    const endMs = (Math.floor(atMs / bucketMs) + buckets) * bucketMs;
    return [[endMs - 1, endMs], [endMs]].map((reads): Story => ({
      setup: { backends: ["a"], ...options },
      steps: [callAt(atMs, "record", "a", 5), ...reads.map((ms) => callAt(ms, "load", "a"))],
    }));
  }),
);

export const ageing = mixed
  .only("record", "load")
  .with({ setup: { backends: [["a"]] }, stories: boundaries });
