import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/least-response-time/stub.ts";

export function tieCases({
  LeastResponseTime,
}: Pick<typeof Stub, "LeastResponseTime">): WorkedCases {
  return {
    '"a" answers in 1,000 ms, 12,000 backends join, all but the last leave, and "b" joins': () => {
      for (const initialMs of [1_000, 1_000.000_02]) {
        const clock = new VirtualClock();
        const balancer = new LeastResponseTime({ clock, initialMs });
        balancer.add("a");
        const attempt = balancer.start();
        clock.advance(1_000);
        attempt?.finish(true);
        for (const i of upTo(awkward.PAST_CAPS.batch)) {
          balancer.add(`x${i}`);
          balancer.remove(`x${i - 3}`);
        }
        for (const id of ["x11997", "x11998"]) balancer.remove(id);
        balancer.add("b");
        const expected = initialMs === 1_000 ? ["x11999", "b", "a"] : ["a", "x11999", "b"];
        equal(
          expected.map(() => balancer.start()?.id),
          expected,
          `three starts, with initialMs ${initialMs}`,
        );
      }
    },
  };
}
