import { expect, test } from "vitest";
import type { KataHistory, PastGrade } from "../../../graders/records/history/kata-history.ts";
import { ratioChart, scoreChart } from "./history-charts.ts";

const past: PastGrade = {
  id: "",
  at: "2026-11-21T10:00:00.000Z",
  verdict: "passed",
  reason: undefined,
  solved: true,
  points: 100,
  scope: "whole",
  isWhole: true,
  ratio: 2,
  specHash: "0",
  isByOlderSpec: false,
  isRegrade: false,
  inBrowser: false,
};
const history: KataHistory = { kata: "lru-cache", specHash: "0", attempts: [] };

test("solving grades are filled, others are hollow, and older specs get a separate line", () => {
  const failed = { ...past, verdict: "failed", solved: false } as const;
  const chart = scoreChart(history, [
    { ...failed, isByOlderSpec: true, points: 50 },
    { ...failed, points: 0 },
    past,
  ]);
  expect(chart?.series).toMatchObject([
    { look: "reference", points: [{ y: 50, fill: "hollow" }] },
    {
      look: "mine",
      points: [
        { y: 0, fill: "hollow" },
        { y: 100, fill: "full" },
      ],
    },
  ]);
  expect([0, 50, 100].map((points) => chart?.y.scale(points))).toEqual([276, 167, 58]);
});

test("one grade, or a ratio of exactly 1, still makes axes", () => {
  for (const chart of [scoreChart(history, [past]), ratioChart(history, [{ ...past, ratio: 1 }])])
    for (const { ticks } of [chart!.x, chart!.y])
      expect(new Set(ticks.map(({ at }) => at).filter(Number.isFinite)).size).toBeGreaterThan(1);
  expect(scoreChart(history, [])).toBeUndefined();
  expect(ratioChart(history, [{ ...past, ratio: undefined }])).toBeUndefined();
});
