/** Worked cases of `route-eta`, for what its generators cannot reach. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/geo/route-eta/stub.ts";

export function trafficCases({ RoadGraph }: Pick<typeof Stub, "RoadGraph">): WorkedCases {
  return {
    "the time of a long road changes by a millisecond between queries": () => {
      const graph = new RoadGraph();
      for (const travelMs of [60_000, 60_001, 60_000, 2 ** 32, 2 ** 32 - 1]) {
        graph.setRoad("a", "b", travelMs);
        equal(graph.route("a", "b")?.durationMs, travelMs, "the duration");
      }
    },
  };
}
