/** Worked cases of `autoscaler`, for inputs that are too large or too rare to draw. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/operations/autoscaler/stub.ts";
import { DEFAULTS } from "./fleet.ts";

export function edgeCases({ Autoscaler }: Pick<typeof Stub, "Autoscaler">): WorkedCases {
  return {
    "100 replicas with a target of 100, at and just past the edges of each tolerance up to 150%":
      () => {
        for (const tolerancePercent of upTo(151)) {
          const scaler = new Autoscaler({
            ...DEFAULTS,
            maxReplicas: 999,
            tolerancePercent,
            stabilizationMs: 0,
            clock: new VirtualClock(),
          });
          const [low, high] = [100 - tolerancePercent, 100 + tolerancePercent];
          for (const load of [low - 1, low, high, high + 1].filter((it) => it > 0))
            equal(
              scaler.recommend(Array<number>(100).fill(load)),
              load === low || load === high ? 100 : Math.min(load, 200),
              `the answer to loads of ${load}, at ${tolerancePercent}%`,
            );
        }
      },
    "3 replicas stay idle for 1,100 calls within one window": () => {
      const clock = new VirtualClock();
      const scaler = new Autoscaler({ ...DEFAULTS, clock });
      for (const i of upTo(1_100)) {
        clock.advance(1);
        equal(scaler.recommend([0, 0, 0]), 3, `answer ${i + 1}`);
      }
    },
  };
}
