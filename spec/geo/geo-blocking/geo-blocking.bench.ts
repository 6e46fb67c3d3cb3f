/** Budgets of `geo-blocking`: decisions as the tables grow, and what viewers leave behind. */
import { defineBench, inBatches } from "kata/harness";
import type * as Stub from "../../../katas/geo/geo-blocking/stub.ts";
import { dotted, largeWorld, rangeOf, worldWith } from "./world.ts";

export const bench = defineBench<typeof Stub>("geo-blocking", {
  growth: [
    {
      id: "tables-grow",
      rule: 5,
      what: "a decision, by ranges and titles",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.45,
      setup: ({ GeoBlocker }, size) => {
        const blocker = new GeoBlocker(largeWorld(size));
        const picks = Array.from({ length: 100 }, (_, i) => (i * size) / 100);
        return inBatches(picks, 100, (i) => blocker.decide(`t${i}`, dotted(1_000 * i), ""));
      },
    },
  ],
  memory: [
    {
      id: "forgets-viewers",
      rule: 5,
      what: "each of 50,000 viewers",
      elements: 50_000,
      maxBytes: 10,
      fill: ({ GeoBlocker }) => {
        const blocker = new GeoBlocker(worldWith({ ranges: [rangeOf(0, 24_999)] }));
        for (let i = 0; i < 50_000; i += 1) {
          blocker.decide("film", dotted(i), "");
          blocker.issuePass("film", dotted(i), 1, () => i.toString(16));
        }
        return blocker;
      },
    },
  ],
});
