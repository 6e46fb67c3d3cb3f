/** Budgets of `cache-admission`: the policy and both planners, as their input grows. */
import { defineBench, inBatches } from "kata/harness";
import type * as Stub from "../../../katas/caching/cache-admission/stub.ts";

const catalog = (length: number): Stub.Title[] =>
  Array.from({ length }, (_, i) => ({
    id: `t${i}`,
    sizeGb: 1 + (i % 7),
    hits: (i * 7_919) % 10_007,
  }));

export const bench = defineBench<typeof Stub>("cache-admission", {
  memory: [
    {
      id: "forgets-keys",
      rule: 5,
      what: "each of 200,000 keys that pass a cache of 100",
      elements: 200_000,
      maxBytes: 10,
      fill: ({ AdmissionPolicy }) => {
        const policy = new AdmissionPolicy(100);
        for (let i = 0; i < 200_000; i += 1) policy.record(`page/${i}`);
        return policy;
      },
    },
  ],
  growth: [
    {
      id: "policy-grows",
      rule: 5,
      what: "record and admits, by capacity",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.5,
      setup: ({ AdmissionPolicy }, size) => {
        const policy = new AdmissionPolicy(size);
        const keys = Array.from({ length: 2 * size }, (_, i) => `page/${i}`);
        for (const key of keys) policy.record(key);
        return inBatches(keys, 200, (key) => {
          policy.record(key);
          return policy.admits(key, "page/0");
        });
      },
    },
    {
      id: "exact-grows",
      rule: 10,
      what: "planFill for 1,000 GB, by number of titles",
      sizes: [30, 100, 300],
      maxExcess: 0.7,
      setup: ({ planFill }, size) => {
        const titles = catalog(size).map((title, i) => ({
          ...title,
          sizeGb: 20 + ((i * 37) % 101),
        }));
        return () => planFill(titles, 1_000);
      },
    },
    {
      id: "greedy-grows",
      rule: 10,
      what: "greedyFill, by number of titles and gigabytes",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: ({ greedyFill }, size) => {
        const titles = catalog(size);
        return () => greedyFill(titles, 2 * size);
      },
    },
  ],
});
