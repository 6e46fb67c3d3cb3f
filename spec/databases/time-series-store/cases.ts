/** Worked cases of `time-series-store`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/time-series-store/stub.ts";
import { MemoryDisk } from "./model.ts";

export function sizeCases({ TimeSeries }: Pick<typeof Stub, "TimeSeries">): WorkedCases {
  return {
    "a block has 10,000 points at uneven times, whose values jump between -10^10 and 10^10": () => {
      const series = new TimeSeries(new MemoryDisk(), 10_000);
      const pointAt = (i: number): Stub.Point => ({
        time: i * 1e8 + (i % 2) * 9e7,
        value: i % 2 === 0 ? -1e10 : 1e10,
      });
      for (const i of upTo(10_000)) series.append(pointAt(i).time, pointAt(i).value);
      const points = series.range(0, 1e13);
      equal(points.length, 10_000, "the number of points");
      equal(points.at(-1), pointAt(9_999), "the last point");
    },
  };
}

export function dropCases({ TimeSeries }: Pick<typeof Stub, "TimeSeries">): WorkedCases {
  return {
    "of 1,100 blocks of one point, all but the last are dropped at once": () => {
      const disk = new MemoryDisk();
      const series = new TimeSeries(disk, 1);
      for (const i of upTo(1_100)) series.append(i, 1);
      equal(series.totals(0, 1_100)?.count, 1_100, "the count before");
      series.dropBefore(1_099);
      equal(disk.blocks.size, 1, "blocks on the disk afterward");
    },
  };
}
