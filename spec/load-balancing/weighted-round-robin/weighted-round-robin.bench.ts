/** Budgets of `weighted-round-robin`: picks and changes, as the pool and the weights grow. */
import { defineBench } from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/weighted-round-robin/stub.ts";
import { numberedIds } from "../pools/backend-ids.ts";

/** In each of `rounds`, a backend is replaced by one of another weight, and ten picks follow. */
function changes(
  { WeightedRoundRobin }: typeof Stub,
  size: number,
  largest: number,
  rounds: number,
): () => void {
  const ids = numberedIds(size);
  const weightAt = (turn: number): number => largest - (turn % 7);
  const pool = new WeightedRoundRobin(ids.map((id, i) => [id, weightAt(i)]));
  let turn = 0;
  return () => {
    for (let i = 0; i < rounds; i += 1) {
      turn += 1;
      pool.remove(ids[turn % size]!);
      pool.set(ids[turn % size]!, weightAt(turn));
      for (let pick = 0; pick < 10; pick += 1) pool.pick();
    }
  };
}

export const bench = defineBench<typeof Stub>("weighted-round-robin", {
  workloads: [
    {
      id: "pick-10",
      rule: 8,
      what: "5,000 picks from 10 backends",
      maxRatio: 40,
      setup: ({ WeightedRoundRobin }) => {
        const pool = new WeightedRoundRobin(numberedIds(10).map((id, i) => [id, i + 1]));
        return () => {
          for (let i = 0; i < 5_000; i += 1) pool.pick();
        };
      },
    },
  ],
  growth: [
    {
      id: "pool-grows",
      rule: 8,
      what: "a change and ten picks, by number of backends",
      sizes: [20, 200, 2_000],
      maxExcess: 0.5,
      setup: (subject, size) => changes(subject, size, 10, 10),
    },
    {
      id: "weights-grow",
      rule: 8,
      what: "a change and ten picks, by the largest weight",
      sizes: [10, 100, 1_000],
      maxExcess: 0.4,
      setup: (subject, largest) => changes(subject, 10, largest, 100),
    },
  ],
});
