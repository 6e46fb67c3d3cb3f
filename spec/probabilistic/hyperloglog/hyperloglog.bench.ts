/** Budgets of `hyperloglog`. `count` is not timed: right designs range from O(1) to a power per register. */
import { defineBench, inBatches } from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/probabilistic/hyperloglog/stub.ts";

type Subject = typeof Stub;
const keys = Array.from({ length: 20_000 }, (_, i) => `key-${String(i).padStart(12, "0")}`);

export const bench = defineBench<Subject>("hyperloglog", {
  workloads: [
    {
      id: "add",
      rule: 8,
      what: "1,000 adds at precision 14",
      maxRatio: 30,
      setup: (subject) => {
        const sketch = filled(subject, 14);
        return inBatches(keys, 1_000, (key) => sketch.add(key));
      },
    },
  ],
  growth: [
    {
      id: "add-grows",
      rule: 8,
      what: "an add, by number of registers",
      sizes: [256, 4_096, 65_536],
      maxExcess: 0.4,
      setup: ({ HyperLogLog }, size) => {
        const sketch = new HyperLogLog({ precision: Math.log2(size), hash: hash32 });
        return inBatches(keys, 500, (key) => sketch.add(key));
      },
    },
    {
      id: "merge-grows",
      rule: 8,
      what: "a merge, by number of registers",
      sizes: [256, 4_096, 65_536],
      maxExcess: 0.4,
      setup: (subject, size) => {
        const [mine, other] = [filled(subject, Math.log2(size)), filled(subject, Math.log2(size))];
        return () => {
          for (let i = 0; i < 4; i += 1) mine.merge(other);
        };
      },
    },
  ],
  memory: [
    {
      id: "memory",
      rule: 8,
      what: "per register, after 20,000 distinct keys",
      elements: 16 * 2 ** 14,
      maxBytes: 1.5,
      fill: (subject) => Array.from({ length: 16 }, () => filled(subject, 14)),
    },
  ],
});

function filled({ HyperLogLog }: Subject, precision: number): Stub.HyperLogLog {
  const sketch = new HyperLogLog({ precision, hash: hash32 });
  for (const key of keys) sketch.add(key);
  return sketch;
}
