/** Worked cases of `error-budget`, for inputs that are too large or too rare to draw. */
import { close, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/operations/error-budget/stub.ts";

export function bucketCases({ SloTracker }: Pick<typeof Stub, "SloTracker">): WorkedCases {
  return {
    "a tracker starts in the middle of a bucket, and sees one failure at a target of 0.5": () => {
      for (const bucketMs of [7, 49, 103, 3e9])
        for (const bucket of [0, 1, 566]) {
          const clock = new VirtualClock();
          clock.set(bucket * bucketMs + 3);
          const slo = new SloTracker({
            clock,
            target: 0.5,
            bucketMs,
            periodMs: 3 * bucketMs,
            alerts: [],
          });
          slo.record(0, 1);
          for (const leftMs of [1, 0]) {
            clock.set((bucket + 1) * bucketMs - leftMs);
            close(
              slo.burnRate(bucketMs),
              leftMs > 0 ? 2 : 0,
              `the burn rate of one bucket of ${bucketMs} ms, ${leftMs} ms before bucket ${bucket} ends`,
            );
          }
        }
    },
    "each of 43,200 buckets has one request, and only the first fails, at a target of 1 - 2^-18":
      () => {
        const clock = new VirtualClock();
        const slo = new SloTracker({
          clock,
          target: 1 - 2 ** -18,
          bucketMs: 1,
          periodMs: 43_200,
          alerts: [],
        });
        for (const i of upTo(43_200)) {
          clock.set(i);
          slo.record(Number(i > 0), Number(i === 0));
        }
        close(slo.burnRate(43_200), 2 ** 18 / 43_200, "the burn rate of the period");
        clock.advance(1);
        close(slo.remaining(), 1, "remaining(), one bucket later");
      },
  };
}
