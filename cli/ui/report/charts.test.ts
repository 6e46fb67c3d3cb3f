import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { BudgetResult } from "../../../graders/model/grade-report.ts";
import { LineChart } from "../chart/line-chart.tsx";
import { duration, growthChart } from "./growth-chart.ts";
import { MultiplesChart } from "./multiples-chart.tsx";

const grown: BudgetResult = {
  id: "get-grows",
  kind: "growth",
  what: "a get, by the number of <entries>",
  rule: 1,
  limit: 0.5,
  outcome: "over",
  slope: 1,
  referenceSlope: 0,
  points: [
    { size: 10, attemptMs: 0.1, referenceMs: 0.1 },
    { size: 100, attemptMs: 1, referenceMs: 0.1 },
    { size: 1_000, attemptMs: 10, referenceMs: 0.1 },
  ],
};

function growthSvg(budget: BudgetResult, numbers: string): string | undefined {
  const chart = growthChart(budget, numbers);
  return chart && renderToStaticMarkup(createElement(LineChart, chart));
}

function multiplesSvg(budgets: BudgetResult[]): string {
  return renderToStaticMarkup(createElement(MultiplesChart, { budgets }));
}

/** The points on a line's path. */
function pathPoints(svg: string | undefined, look: string): number[][] {
  const path = new RegExp(`class="line ${look}" d="(M[^"hZ]*)Z?"`).exec(svg ?? "")?.[1] ?? "";
  return path
    .slice(1)
    .split("L")
    .map((point) => point.split(",").map(Number));
}

test("linear growth is a diagonal, constant time is flat, and the limit is in between", () => {
  const svg = growthSvg(grown, "slope 1");
  // The plot is 528 by 218 units; two decades of sizes over its width, two of times over its height.
  expect(pathPoints(svg, "mine")).toEqual([
    [76, 276],
    [340, 167],
    [604, 58],
  ]);
  expect(pathPoints(svg, "reference")).toEqual([
    [76, 276],
    [340, 276],
    [604, 276],
  ]);
  // A slope of 1/2: half as high at the end.
  expect(pathPoints(svg, "limit")).toEqual([
    [76, 276],
    [604, 167],
  ]);
});

test("a chart has a text description, labels its axes, and escapes its input", () => {
  const svg = growthSvg(grown, "slope 1") ?? "";
  expect(svg).toContain("at 1,000 10 ms, reference 100 µs");
  expect(svg).toContain("size (logarithmic)");
  expect(svg).toContain("time of a call (logarithmic)");
  expect(svg).toContain("&lt;entries&gt;");
  expect(svg).not.toMatch(/NaN|undefined|Infinity|<entries>/);
});

test("a reference that was not timed is not drawn", () => {
  const points = [10, 100, 1_000].map((size) => ({ size, attemptMs: 0.1 }));
  const svg = growthSvg({ ...grown, slope: 0, referenceSlope: undefined, points }, "flat");
  expect(pathPoints(svg, "mine")).toHaveLength(3);
  expect(svg).not.toMatch(/reference|steepest|NaN|undefined|Infinity/);
});

test("there is no growth chart without points", () => {
  expect(growthSvg({ ...grown, points: [] }, "")).toBeUndefined();
  const { points, ...without } = grown;
  expect(points).toHaveLength(3);
  expect(growthSvg(without, "")).toBeUndefined();
});

test.each([
  [0.000_25, "250 ns"],
  [0.0125, "12.5 µs"],
  [3.456, "3.46 ms"],
  [12_345, "12.3 s"],
])("%d ms is %s", (ms, text) => {
  expect(duration(ms)).toBe(text);
});

test("budgets of every kind as multiples of the reference; one without measurements is left out", () => {
  const base = { what: "", rule: 1, outcome: "within" } as const;
  const svg = multiplesSvg([
    { ...base, id: "add", what: "add", kind: "time", limit: 10, ratio: 0.1, interval: [0.1, 1] },
    { ...base, id: "bytes", what: "bytes", kind: "memory", limit: 20, bytes: 4, referenceBytes: 2 },
    { ...base, id: "lost", what: "lost", kind: "time", limit: 5 },
    grown,
  ]);
  expect(svg).toContain("Time: add: 0.10x, limit 10.00x; Memory: bytes: 2.00x, limit 10.00x.");
  expect(svg).not.toContain("lost");
  expect(multiplesSvg([grown])).toBe("");
});
