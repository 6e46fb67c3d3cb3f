/** Budgets of `geohash`. Right designs differ widely in speed, so the time limits are loose. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/geo/geohash/stub.ts";

const random = new SeededRandom(1);
const places = Array.from({ length: 2_000 }, () => ({
  lat: random.next() * 170 - 85,
  lon: random.next() * 360 - 180,
}));

/** A square of about so many cells of precision 6. */
function areaOf(cells: number): Stub.Bounds {
  const side = Math.sqrt((cells * 360 * 180) / 32 ** 6);
  return { south: 37.1, west: -122.9, north: 37.1 + side, east: -122.9 + side };
}

export const bench = defineBench<typeof Stub>("geohash", {
  workloads: [
    {
      id: "encodes",
      rule: 10,
      what: "500 encodes at precision 9, and the neighbors of each",
      maxRatio: 30,
      setup: ({ encode, neighbors }) =>
        inBatches(places, 500, ({ lat, lon }) => neighbors(encode(lat, lon, 9))),
    },
  ],
  growth: [
    {
      id: "cover-grows",
      rule: 10,
      what: "a cover, by number of cells",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: ({ cover }, size) => {
        const area = areaOf(size);
        return () => cover(area, 6, 2 * size);
      },
    },
  ],
});
