import { expect, test } from "vitest";
import type { BudgetResult } from "../../../graders/model/grade-report.ts";
import { createStyle } from "../text/style.ts";
import { budgetText } from "./budget-text.ts";

const base = { id: "get", rule: 9, what: "a get", limit: 3, outcome: "within" } as const;
const text = (budget: BudgetResult): string => budgetText(budget, 5, createStyle(false), 80);

test("a time budget shows ratio, interval and limit", () => {
  const budget = { ...base, kind: "time", ratio: 1.234, interval: [1.1, 1.4] } as BudgetResult;
  expect(text(budget)).toBe("  ✓ get    1.23x our time (likely 1.10x to 1.40x), limit 3x; a get");
});

test("a memory budget shows bytes, limit and reference", () => {
  const budget = { ...base, kind: "memory", outcome: "over", bytes: 9.87, referenceBytes: 1.2 };
  expect(text(budget as BudgetResult)).toBe(
    "  ✗ get    9.9 bytes each against our 1.2, limit 3 (over the limit); a get",
  );
});

test("a count shows both sides and their ratio", () => {
  const counted = { count: 1_240, referenceCount: 1_000, ratio: 1.24 };
  expect(text({ ...base, kind: "count", ...counted } as BudgetResult)).toBe(
    "  ✓ get    1,240 against our 1,000 (1.24x), limit 3x; a get",
  );
});

test("a growth budget draws a bar for each doubling", () => {
  const points = [
    { size: 1_000, attemptMs: 2, referenceMs: 1 },
    { size: 10_000, attemptMs: 16, referenceMs: 1.5 },
  ];
  const budget = { ...base, kind: "growth", limit: 0.25, slope: 0.9, referenceSlope: 0.18, points };
  expect(text(budget as BudgetResult).split("\n")).toEqual([
    // 10^0.72 and 10^0.25.
    "  ✓ get    slows down 5.2x as much as ours as it grows, limit 1.8x; a get",
    "           size     1,000    1.0x  ours   1.0x  ▇",
    "           size    10,000    8.0x  ours   1.5x  ▇▇▇▇",
  ]);
});

test("growth that needed no comparison shows no time for the reference", () => {
  const points = [
    { size: 1_000, attemptMs: 2 },
    { size: 10_000, attemptMs: 2.52 },
  ];
  const budget = { ...base, kind: "growth", limit: 0.25, slope: 0.1, points };
  expect(text(budget as BudgetResult).split("\n")).toEqual([
    "  ✓ get    slows down 1.3x as it grows, limit 1.8x as much as ours; a get",
    "           size     1,000    1.0x  ▇",
    "           size    10,000    1.3x  ▇",
  ]);
});

test("a budget that was not measured says why", () => {
  const budget = { ...base, kind: "time", outcome: "not-run", why: "it threw" } as BudgetResult;
  expect(text(budget)).toContain("not judged: it threw");
});
