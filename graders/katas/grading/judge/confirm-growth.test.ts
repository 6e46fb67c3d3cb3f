import { expect, test } from "vitest";
import { judgedGrowth } from "../../../fixtures/judged-growth.ts";
import { confirmsGrowth, settleGrowth } from "./confirm-growth.ts";

test.each([
  [8, 9, true],
  [11, 9, false],
  [16, 9, false],
  [9, 20, false],
  [14, 20, false],
  [16, 11, true],
])("with a limit of 10x, a look at %ix confirms %ix: %s", (look, full, expected) => {
  expect(confirmsGrowth(judgedGrowth(look), judgedGrowth(full))).toBe(expected);
});

test.each([
  [11, 9, 9, "within"],
  [9, 11, 9, "within"],
  [11, 9, 11, "inconclusive"],
  [11, 11, 9, "inconclusive"],
  [9, 11, 11, "over"],
  [11, 11, 11, "over"],
])(
  "with a limit of 10x, a look at %ix, then %ix and %ix, is %s",
  (look, first, second, outcome) => {
    const settled = settleGrowth(judgedGrowth(look), judgedGrowth(first), judgedGrowth(second));
    expect(settled.outcome).toBe(outcome);
  },
);
