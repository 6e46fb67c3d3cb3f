/** Worked cases of `nearest-drivers`, for what its generators cannot reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/geo/nearest-drivers/stub.ts";

export function staleCases({ DriverIndex }: Pick<typeof Stub, "DriverIndex">): WorkedCases {
  return {
    "12,000 drivers go stale at once, and one who reported later stays": () => {
      let nowMs = 0;
      const index = new DriverIndex({ clock: { now: () => nowMs }, staleMs: 100 });
      for (const i of upTo(12_000)) index.update(`d${i}`, (i % 110) / 100, i / 10_000);
      equal(index.size, 12_000, "size at first");
      equal(index.nearest(0, 0, 1_100, Infinity).length, 1_100, "the hits for k = 1,100");
      nowMs = 1;
      index.update("late", 0, 0);
      nowMs = 100;
      equal(
        index.nearest(0, 1.2, 2, Infinity).map((hit) => hit.driverId),
        ["late"],
        "the drivers found afterward",
      );
      equal(index.size, 1, "size afterward");
    },
  };
}

export function tieCases({ DriverIndex }: Pick<typeof Stub, "DriverIndex">): WorkedCases {
  return {
    '4,200 drivers wait at one position, and "a" and "b" are the last to arrive': () => {
      const index = new DriverIndex({ clock: { now: () => 0 }, staleMs: 100 });
      for (const i of upTo(4_198)) index.update(`d${i}`, 50, 8);
      for (const id of ["b", "a"]) index.update(id, 50, 8);
      equal(
        index.nearest(50, 8, 3, 0).map((hit) => hit.driverId),
        ["a", "b", "d0"],
        "the three nearest drivers",
      );
    },
  };
}

export function moveCases({ DriverIndex }: Pick<typeof Stub, "DriverIndex">): WorkedCases {
  return {
    "a driver creeps north, a centimeter at a time": () => {
      const index = new DriverIndex({ clock: { now: () => 0 }, staleMs: 100 });
      for (const i of upTo(5)) {
        const lat = 1 + i / 1e7;
        index.update("a", lat, 1);
        equal(index.nearest(lat, 1, 1, 0).length, 1, `the hits within 0 m of (${lat}, 1)`);
      }
    },
  };
}
