/** Budgets of `least-connections`: a lease is released and another is acquired, over and over. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/least-connections/stub.ts";
import { numberedIds } from "../pools/backend-ids.ts";

const OPEN = 5;
const PAIRS = 500;
const ids = numberedIds(10_000);
const random = new SeededRandom(1);
const fractions = Array.from({ length: 40 * PAIRS }, () => random.next());

function filled({ LeastConnections }: typeof Stub, size: number): Stub.LeastConnections {
  const pool = new LeastConnections();
  for (let i = 0; i < size; i += 1) pool.add(ids[i]!, 1 + (i % 4));
  return pool;
}

function pairs(subject: typeof Stub, size: number): () => void {
  const pool = filled(subject, size);
  const leases = Array.from({ length: OPEN * size }, () => pool.acquire());
  const indexes = fractions.map((fraction) => Math.floor(fraction * leases.length));
  return inBatches(indexes, PAIRS, (index) => {
    leases[index]?.release();
    leases[index] = pool.acquire();
    pool.active(ids[index % size]!);
  });
}

export const bench = defineBench<typeof Stub>("least-connections", {
  workloads: [
    {
      id: "steady-1k",
      rule: 7,
      what: "500 releases and acquires among 1,000 backends",
      maxRatio: 30,
      setup: (subject) => pairs(subject, 1_000),
    },
  ],
  growth: [
    {
      id: "pairs-grow",
      rule: 7,
      what: "a release, an acquire and a count, by number of backends",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: pairs,
    },
    {
      id: "add-grows",
      rule: 7,
      what: "an add, by number of backends",
      sizes: [40, 400, 4_000],
      maxExcess: 0.4,
      setup: (subject, size) => () => {
        for (let added = 0; added < 4_000; added += size) filled(subject, size);
      },
    },
  ],
});
