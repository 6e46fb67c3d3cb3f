/** Worked cases for `sliding-window-log`, at sizes that its scripts do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/sliding-window-log/stub.ts";

export function longLogCases({
  SlidingWindowLog,
}: Pick<typeof Stub, "SlidingWindowLog">): WorkedCases {
  return {
    "with a limit of 12,000 in 20,000 ms, a key calls once in each of the first 12,000 ms": () => {
      const clock = new VirtualClock();
      const limiter = new SlidingWindowLog({ clock, limit: 12_000, windowMs: 20_000 });
      for (const ms of upTo(12_000)) {
        clock.set(ms);
        equal(limiter.tryAcquire("a").remaining, 11_999 - ms, `remaining at ${ms} ms`);
      }
      for (const [ms, cost, expected] of [
        [12_000, 11_000, [0, 18_999]],
        [31_000, 11_500, [11_001, 499]],
        [31_499, 11_500, [0, 0]],
        [31_999, 501, [500, 19_500]],
      ] as const) {
        clock.set(ms);
        const { remaining, retryAfterMs } = limiter.tryAcquire("a", cost);
        equal(
          [remaining, retryAfterMs],
          expected,
          `[remaining, retryAfterMs] for a cost of ${cost} at ${ms} ms`,
        );
      }
    },
  };
}
