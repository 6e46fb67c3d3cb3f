import { expect, test } from "vitest";
import type { Debrief } from "../../../../../graders/designs/index.ts";
import { compareFixes } from "./level-debrief.tsx";

const technique = (name: string) => ({
  name,
  meaning: `${name} helps.`,
  tradeOff: `${name} lags.`,
});
const ALIKE: Debrief = {
  technique: technique("A"),
  ourTechnique: technique("A"),
  isSameTechnique: true,
  sameAs: undefined,
  avoided: [],
  latencies: [],
};
const CHEAPER = { dollarsPerMonth: 100, ourDollarsPerMonth: 300 };

test("a cheaper fix is told what ours buys, and at what price", () => {
  const latencies = [{ label: "Feed", ms: 90, ourMs: 40 }];
  expect(compareFixes({ ...ALIKE, avoided: ["Stale."], latencies }, CHEAPER)).toEqual([
    [
      "What ours does better",
      "It avoids a failure that yours has: Stale. “Feed” takes 40 ms instead of 90 ms.",
    ],
    ["What ours costs", "It costs $200 more a month."],
  ]);
});

test("another technique is not called better, but shows its trade-off", () => {
  const bill = { dollarsPerMonth: 300, ourDollarsPerMonth: 300 };
  expect(compareFixes({ ...ALIKE, ourTechnique: technique("B") }, bill)).toEqual([
    ["What ours does better", "Nothing that kata measures in this stage."],
    ["Your trade-off: A", "A lags."],
    ["Our trade-off: B", "B lags."],
  ]);
});
