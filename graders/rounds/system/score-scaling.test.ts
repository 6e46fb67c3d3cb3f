import { expect, test } from "vitest";
import type { GradeReport } from "../../model/grade-report.ts";
import { scoreScaling } from "./score-scaling.ts";

const ROUND = { task: "Fix it.", acts: ["reads", "viral"], keeps: ["retries", "steady"] };

test.each([
  ["the untouched service", ["reads", "viral"], 0],
  ["one of two acts", ["viral"], 50],
  ["every act", [], 100],
  ["a fast service with wrong answers", ["retries"], 0],
])("%s, failing %j, earns %i points", (_, failing: string[], points) => {
  const properties = [...ROUND.keeps, ...ROUND.acts].map((id) => ({
    id,
    outcome: failing.includes(id) ? "violated" : "held",
  }));
  expect(scoreScaling(ROUND, { properties } as GradeReport).points).toBe(points);
});
