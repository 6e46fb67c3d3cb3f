import { expect, test } from "vitest";
import { nearestMistakes } from "./nearest-mistakes.ts";

const MISTAKES = [["a", "b"], ["a"], ["a"], ["a"], ["c"], ["budget:fast"]].map((killedBy, id) => {
  return { id, killedBy, edit: undefined };
});

function nearest(...grades: string[][]): number[] {
  return nearestWith([], grades);
}

function nearestWith(polish: string[], grades: string[][]): number[] {
  const reports = grades.map((failed) => ({
    properties: ["a", "b", "c"].map(
      (id) => [id, failed.includes(id) ? "violated" : "held"] as const,
    ),
    polish,
    budgets: [["fast", failed.includes("fast") ? "over" : "not-run"] as const],
  }));
  return nearestMistakes(MISTAKES, reports).map(({ id }) => id);
}

test("a mistake that fails exactly where a grade did comes first", () => {
  expect(nearest(["a", "b"])).toEqual([0, 1, 2]);
  expect(nearest(["a"])).toEqual([1, 2, 3]);
});

test("each failure gets one mistake before any gets a second", () => {
  expect(nearest(["a"], ["a"], ["c"], ["fast"])).toEqual([1, 4, 5]);
});

test("neither a pass nor the untouched stub matches any mistake", () => {
  expect(nearest(["a", "b", "c"], [])).toEqual([]);
});

test("mistakes about the idea come before polish, however often that failed", () => {
  expect(nearestWith(["a"], [["a"], ["a"], ["a"], ["c"]])).toEqual([4, 0, 1]);
});
