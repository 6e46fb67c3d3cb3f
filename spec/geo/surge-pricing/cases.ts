/** Worked cases of `surge-pricing`, for what its generators cannot reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/geo/surge-pricing/stub.ts";

const UNDAMPED = {
  clock: { now: (): number => 0 },
  maxTenths: 1e6,
  stepTenths: 1e6,
  quoteTtlMs: 100,
};
const cellOf = (index: number): string => ["", "a", "A", "0", "null"][index] ?? `c${index}`;

export function targetCases({ SurgeEngine }: Pick<typeof Stub, "SurgeEngine">): WorkedCases {
  return {
    "riders crowd a cell, whose price may jump straight to its target": () => {
      // Dividing before multiplying misses some of these exact targets.
      for (const [riders, drivers, tenths] of [
        [98, 49, 20],
        [154, 77, 20],
        [147, 49, 30],
        [23, 10, 23],
        [12_000, 1, 120_000],
      ] as const) {
        const surge = new SurgeEngine(UNDAMPED);
        for (const i of upTo(drivers)) surge.driverAt(`d${i}`, "soho");
        for (const i of upTo(riders)) surge.quote(`r${i}`, "soho", 100);
        surge.update();
        equal(
          surge.multiplierTenths("soho"),
          tenths,
          `the multiplier for ${riders} riders and ${drivers} drivers`,
        );
      }
    },
    "1,100 cells, some with similar or empty names, each have 3 riders and 2 drivers until all quotes expire":
      () => {
        let nowMs = 0;
        const surge = new SurgeEngine({ ...UNDAMPED, clock: { now: () => nowMs } });
        for (const i of upTo(2_200)) surge.driverAt(`d${i}`, cellOf(i % 1_100));
        for (const i of upTo(3_300)) surge.quote(`r${i}`, cellOf(i % 1_100), 100);
        for (const tenths of [15, 10]) {
          surge.update();
          for (const i of upTo(1_100))
            equal(
              surge.multiplierTenths(cellOf(i)),
              tenths,
              `the multiplier of "${cellOf(i)}" at ${nowMs} ms`,
            );
          nowMs += UNDAMPED.quoteTtlMs;
        }
      },
  };
}
