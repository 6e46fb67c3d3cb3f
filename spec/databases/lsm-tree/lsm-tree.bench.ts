/** Budgets of `lsm-tree`. Its I/O is bounded by properties, so these cover the work in memory. */
import { defineBench, inBatches } from "kata/harness";
import { hash32, SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/databases/lsm-tree/stub.ts";
import { Runs } from "./runs.ts";

type Subject = typeof Stub;
const keyAt = (i: number): string => `customer-${(i * 7_919) % 100_003}`;

export const bench = defineBench<Subject>("lsm-tree", {
  workloads: [
    {
      id: "get",
      rule: 14,
      what: "gets among 6,000 keys, half of them absent",
      maxRatio: 30,
      setup: (subject) => {
        const tree = filled(subject, 6_000);
        const random = new SeededRandom(1);
        const keys = Array.from({ length: 2_000 }, () => keyAt(random.below(12_000)));
        return inBatches(keys, 200, (key) => tree.get(key));
      },
    },
  ],
  growth: [
    {
      id: "load-grows",
      rule: 14,
      what: "filling a tree, by number of keys",
      // Each just after a merge of all runs, so that the sizes do the same kind of work.
      sizes: [1_700, 6_500, 25_700],
      maxExcess: 0.5,
      setup: (subject, size) => () => filled(subject, size),
    },
  ],
  memory: [
    {
      id: "flushed-key",
      rule: 14,
      what: "per flushed key, outside the run store",
      elements: 10_000,
      maxBytes: 40,
      fill: (subject) => {
        const runs = new Runs();
        const tree = filled(subject, 10_000, runs);
        runs.stored.clear();
        return tree;
      },
    },
  ],
});

function filled({ LsmTree }: Subject, size: number, runs = new Runs()): Stub.LsmTree {
  const tree = new LsmTree({ runs, memtableEntries: 100, fanout: 4, hash: hash32 });
  for (let i = 0; i < size; i += 1) tree.put(keyAt(i), "value");
  tree.flush();
  return tree;
}
