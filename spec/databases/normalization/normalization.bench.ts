/** Budgets of `normalization`. The limit is wide: right designs differ in how often they try all subsets. */
import { defineBench } from "kata/harness";
import type * as Stub from "../../../katas/databases/normalization/stub.ts";

const columns = "ABCDEFGHIJ".split("");
const dependencies = ["A→B", "B→C", "CD→E", "E→D", "D→F", "F→G", "BG→H", "H→DIJ"].map((arrow) => {
  const [from, to] = arrow.split("→");
  return { from: from!.split(""), to: to!.split("") };
});

export const bench = defineBench<typeof Stub>("normalization", {
  workloads: [
    {
      id: "all-answers",
      rule: 11,
      what: "keys, normal form and both splits of a table with 10 columns",
      maxRatio: 50,
      setup:
        ({ candidateKeys, normalForm, splitToBcnf, splitTo3nf }) =>
        () =>
          [candidateKeys, normalForm, splitToBcnf, splitTo3nf].map((ask) =>
            ask({ columns, dependencies }),
          ),
    },
    {
      id: "many-superkeys",
      rule: 11,
      what: "keys of a table with 10 columns, where nine subsets in ten are superkeys",
      maxRatio: 50,
      setup:
        ({ candidateKeys }) =>
        () =>
          candidateKeys({ columns, dependencies: [...dependencies, { from: ["J"], to: ["A"] }] }),
    },
  ],
});
