import { expect, test } from "vitest";
import type { GradeReport } from "../../model/grade-report.ts";
import { withRun } from "./scaling-runs.ts";
import { scoreScaling } from "./score-scaling.ts";

const ROUND = {
  task: "Fix it.",
  acts: ["reads", "viral", "outage"],
  keeps: ["creates", "owners", "retries", "removals", "clicks"],
};

function failing(...ids: string[]): GradeReport {
  const properties = [...ROUND.keeps, ...ROUND.acts].map((id) => ({
    id,
    outcome: ids.includes(id) ? "violated" : "held",
  }));
  return { properties } as GradeReport;
}

test.each([
  ["the untouched service", ROUND.acts, 0],
  ["one of three acts", ["reads", "viral"], 33],
  ["every act", [], 100],
  ["every act, with one broken property", ["clicks"], 40],
  ["one act, with one broken property", ["reads", "viral", "clicks"], 13],
  ["a broken property alone", [...ROUND.acts, "clicks"], 0],
  ["made-up answers that pass every act", ROUND.keeps, 0],
  ["made-up answers that also hold one property", ROUND.keeps.slice(1), 10],
])("%s, failing %j, earns %i points", (_, ids: string[], points) => {
  expect(scoreScaling(ROUND, failing(...ids)).points).toBe(points);
});

test("partial credit does not replace a better run that was correct", () => {
  const before = failing(...ROUND.acts);
  const start = { round: ROUND, before, latest: before, best: before };
  const correct = failing("outage");
  const first = withRun({ ...start, scores: [], hints: [], revealed: [] }, correct, 10);
  const { best, scores } = withRun(first, failing("clicks"), 20);
  expect(best).toBe(correct);
  expect(scores.map(({ points }) => points)).toEqual([67, 40]);
});
