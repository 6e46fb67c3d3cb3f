/** Scripts of calls for `least-response-time`. */
import { arg, awkward, callAt, scripts } from "kata/harness";
import { backendId } from "../pools/backend-ids.ts";

export interface Setup {
  /** The backends that are added first. */
  readonly backends: readonly string[];
  readonly alpha?: number | undefined;
  readonly initialMs?: number | undefined;
  readonly failurePenaltyMs?: number | undefined;
}

const id = backendId(3);
/** The variable that holds an attempt. */
const attempt = arg.each(["x", "y", "z"]);
const ok = [true, true, true, false];
const backends = ["a", "b"];

export const mixed = scripts<Setup>({
  setup: {
    backends: [backends, [], ["b", "a", "c"], ["a"]],
    alpha: arg.optional(
      arg.wide(
        [0.5, 0.3, 1, 0.125],
        awkward.count(1, 100).map((n) => n / 100),
      ),
    ),
    // Multiples of 1/4 keep scores exact.
    initialMs: arg.optional(arg.wide([10, 0.25, 100], awkward.timeMs(1, 1e6))),
    failurePenaltyMs: arg.optional(arg.wide([0, 50, 12.5], awkward.timeMs(0, 1e6))),
  },
  writes: { add: [2, id], start: [8, attempt], finish: [8, attempt, ok], remove: [1, id] },
  reads: { latency: [3, id] },
  gapsMs: [0, 0, 1, 7, 40, 100],
  stories: [
    // a: 100 ms and idle, score 100. b: 40 ms and two in flight, score 120.
    {
      setup: { backends },
      steps: [
        ...["x", "y"].map((name) => callAt(0, "start", name)),
        callAt(40, "finish", "y", true),
        callAt(100, "finish", "x", true),
        ...["x", "y", "z"].map((name) => callAt(100, "start", name)),
      ],
    },
    // A request hangs for a month.
    {
      setup: { backends },
      steps: [
        callAt(0, "start", "x"),
        callAt(2 ** 31, "finish", "x", true),
        callAt(2 ** 31, "latency", "a"),
      ],
    },
  ],
});

export const oneBackend = mixed.only("start", "finish", "latency").with({
  setup: { backends: [["a"]] },
  writes: { start: [8, ["x"]], finish: [8, ["x"], [true, true, false]] },
  reads: { latency: [6, ["a"]] },
});

/** Only the newest sample counts, and all samples are multiples of 100 ms. */
export const tying = mixed.with({
  setup: { alpha: [1], initialMs: [100, 1], failurePenaltyMs: [100] },
  gapsMs: [0, 0, 0, 0, 100],
  maxSteps: 60,
  // Both finish after the same time, "b" first. Then a newcomer joins, with a latency of 100 ms.
  stories: [0, 100].map((atMs) => ({
    setup: { backends, initialMs: 100 },
    steps: [
      ...["x", "y"].map((name) => callAt(0, "start", name)),
      ...["y", "x"].map((name) => callAt(atMs, "finish", name, true)),
      callAt(atMs, "add", "c"),
      ...["x", "y", "z"].map((name) => callAt(atMs, "start", name)),
    ],
  })),
});

export const rejoining = mixed.with({
  setup: { backends: [["a"]] },
  writes: { add: [4, ["a"]], remove: [2, ["a"]] },
  reads: { latency: [5, ["a"]] },
  maxSteps: 60,
});
