import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/weighted-round-robin/stub.ts";

export function longRunCases({
  WeightedRoundRobin,
}: Pick<typeof Stub, "WeightedRoundRobin">): WorkedCases {
  return {
    "70,000 picks from three backends of weight 1": () => {
      const pool = new WeightedRoundRobin(Object.entries({ a: 1, b: 1, c: 1 }));
      for (const i of upTo(Math.ceil(awkward.PAST_CAPS.entries / 3)))
        equal(
          new Set([pool.pick(), pool.pick(), pool.pick()]).size,
          3,
          `different backends in cycle ${i + 1}`,
        );
    },
    "one cycle of 70 backends of weight 1,000 and 5 of weight 20": () => {
      const backends = Array.from(
        { length: 75 },
        (_, i) => [`b${i}`, i < 70 ? 1_000 : 20] as const,
      );
      const pool = new WeightedRoundRobin([...backends]);
      const counts = new Map<string | undefined, number>();
      for (const id of Array.from(upTo(70_100), () => pool.pick()))
        counts.set(id, (counts.get(id) ?? 0) + 1);
      for (const [id, weight] of backends) equal(counts.get(id), weight, `the picks of ${id}`);
    },
  };
}
