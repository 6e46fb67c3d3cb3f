import { expect, test } from "vitest";
import { designsText } from "./review-text.ts";

test("figures that noise took just below zero have no minus sign", () => {
  const measured = { what: "", rule: 1, limit: 1, outcome: "within" } as const;
  const budgets = [
    { ...measured, id: "growth", kind: "growth", slope: -0.001, referenceSlope: -0.002 },
    { ...measured, id: "memory", kind: "memory", bytes: -0.01, referenceBytes: -0.3 },
  ] as const;
  const found = { designs: [], grade: undefined, budgets, isGradedFile: true };
  const text = designsText(found, "lru-cache", { cwd: ".", columns: 80, color: false });
  expect(text).toMatch(/slows down 1\.0x +1\.0x /);
  expect(text).toMatch(/ 0\.0 bytes +0\.0 /);
});
