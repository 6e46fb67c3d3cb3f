/** Budgets of `counting-bloom-filter`: filters at 1%, with keys of 16 characters. */
import { defineBench, inBatches } from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/probabilistic/counting-bloom-filter/stub.ts";

type Subject = typeof Stub;
const ITEMS = 100_000;
const BATCH = 500;
const keyAt = (i: number): string => `key-${String(i).padStart(12, "0")}`;
// Only the timed keys are kept: a large heap slows down every memory reading.
const keys = Array.from({ length: 10_000 }, (_, i) => keyAt(i));

export const bench = defineBench<Subject>("counting-bloom-filter", {
  workloads: [
    {
      id: "churn",
      rule: 9,
      what: "finding, removing and re-adding 500 keys",
      maxRatio: 30,
      setup: (subject) => churn(subject, ITEMS),
    },
  ],
  growth: [
    {
      id: "churn-grows",
      rule: 9,
      what: "a lookup, a remove and an add, by number of keys",
      sizes: [1_000, 10_000, 100_000],
      maxExcess: 0.4,
      setup: churn,
    },
  ],
  memory: [
    {
      id: "memory",
      rule: 9,
      what: "per key, at p = 0.01",
      elements: ITEMS / 2,
      // 30% above the 9.585 counters, or 4.8 bytes, per key that the formula gives.
      maxBytes: 6.23,
      fill: (subject) => Array.from({ length: 10 }, () => fill(subject, 5_000)),
    },
  ],
});

function fill({ CountingBloomFilter }: Subject, expectedItems: number): Stub.CountingBloomFilter {
  const options = { expectedItems, falsePositiveRate: 0.01, hash: hash32 };
  const filter = new CountingBloomFilter(options);
  for (let i = 0; i < expectedItems; i += 1) filter.add(keys[i] ?? keyAt(i));
  return filter;
}

function churn(subject: Subject, size: number): () => void {
  const filter = fill(subject, size);
  return inBatches(keys.slice(0, size), BATCH, (key) => {
    if (filter.has(key)) filter.remove(key);
    filter.add(key);
  });
}
