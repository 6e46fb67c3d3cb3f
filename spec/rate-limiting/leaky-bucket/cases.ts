/** Worked cases for `leaky-bucket`, at sizes that its scripts do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/leaky-bucket/stub.ts";

export function longQueueCases({ LeakyBucket }: Pick<typeof Stub, "LeakyBucket">): WorkedCases {
  return {
    "with intervalMs 49, a key fills a queue of 12,000 at 0 ms, and calls again when 11,000 have left":
      () => {
        const clock = new VirtualClock();
        const shaper = new LeakyBucket({ clock, queue: 12_000, intervalMs: 49 });
        for (const i of upTo(12_001))
          equal(shaper.tryAcquire("a").delayMs, 49 * i, `delayMs of call ${i + 1}`);
        equal(shaper.tryAcquire("a").retryAfterMs, 49, "retryAfterMs of call 12,002");
        clock.set(49 * 11_000);
        const { delayMs, remaining } = shaper.tryAcquire("a");
        equal({ delayMs, remaining }, { delayMs: 49 * 1_001, remaining: 10_999 }, "the last call");
      },
  };
}
