/** Budgets of `btree-index`. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/databases/btree-index/stub.ts";

type Subject = typeof Stub;
const keyAt = (i: number): string => (Math.imul(i, 0x9e3779b1) >>> 0).toString(36);

export const bench = defineBench<Subject>("btree-index", {
  workloads: [
    {
      id: "churn",
      rule: 9,
      what: "deletes and inserts among 10,000 keys",
      maxRatio: 30,
      setup: (subject) => churn(subject, 10_000),
    },
  ],
  growth: [
    {
      id: "churn-grows",
      rule: 9,
      what: "a get, a delete, an insert and a range, by number of keys",
      sizes: [500, 5_000, 50_000],
      maxExcess: 0.4,
      setup: (subject, size) => {
        const index = filled(subject, size);
        return inBatches(randomKeys(size), 50, (key) => {
          index.get(key);
          index.delete(key);
          index.set(key, 1);
          index.range({ from: key, limit: 1 });
        });
      },
    },
    {
      id: "range-grows",
      rule: 9,
      what: "a range of 50, by number of keys",
      sizes: [250, 2_500, 25_000],
      maxExcess: 0.4,
      setup: ranges,
    },
  ],
});

function filled({ BTreeIndex }: Subject, size: number): Stub.BTreeIndex<number> {
  const index = new BTreeIndex<number>({ maxKeys: 63 });
  for (let i = 0; i < size; i += 1) index.set(keyAt(i), i);
  return index;
}

/** Few enough to stay in the processor's cache, whose size should not decide a grade. */
function randomKeys(size: number): string[] {
  const random = new SeededRandom(1);
  return Array.from({ length: 200 }, () => keyAt(random.below(size)));
}

function churn(subject: Subject, size: number): () => void {
  const index = filled(subject, size);
  return inBatches(randomKeys(size), 100, (key) => index.delete(key) && index.set(key, 1));
}

function ranges(subject: Subject, size: number): () => void {
  const index = filled(subject, size);
  return inBatches(randomKeys(size), 10, (key) => {
    index.range({ from: key, limit: 50 });
    index.range({ to: key, limit: 50, reverse: true });
  });
}
