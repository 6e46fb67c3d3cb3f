/** Worked cases of `warm-pool`, for inputs that are too large or too rare to draw. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/architecture/warm-pool/stub.ts";

export function burstCases({ WarmPool }: Pick<typeof Stub, "WarmPool">): WorkedCases {
  return {
    "at 1.7e12 ms, 12,001 instances start; each is busy for 7 ms and idle for 10": () => {
      const clock = new VirtualClock();
      clock.set(1.7e12);
      const pool = new WarmPool({
        clock,
        coldStartMs: 2,
        keepAliveMs: 10,
        minInstances: 0,
        maxInstances: 12_001,
      });
      for (const i of upTo(12_001)) equal(pool.invoke(5), "cold", `call ${i + 1}`);
      clock.advance(1);
      equal(pool.stats(), { instances: 12_001, instanceMs: 12_001 }, "stats() after 1 ms");
      clock.advance(99);
      equal(pool.stats(), { instances: 0, instanceMs: 17 * 12_001 }, "stats() after 100 ms");
    },
  };
}
