import { describe, expect, test } from "vitest";
import { sampleReport } from "../../../graders/fixtures/sample-report.ts";
import type { GradeReport, PropertyResult } from "../../../graders/model/index.ts";
import { gradeHtml } from "../report/grade-html.tsx";
import { gradeText } from "./grade-text.ts";

function property(id: string, outcome: PropertyResult["outcome"]): PropertyResult {
  const polish = id === "bad-input";
  const failure = outcome === "violated" ? { failure: { what: "add(-1)" } } : {};
  const worth = polish ? 3.5 : 66.5;
  return {
    id,
    rules: [],
    rulesText: [],
    points: 1,
    worth,
    polish,
    outcome,
    runs: 1,
    ms: 1,
    ...failure,
  };
}

function run(
  [order, badInput]: PropertyResult["outcome"][],
  options: Partial<GradeReport["options"]>,
  more: Partial<GradeReport> = {},
): GradeReport {
  const properties = [property("order", order!), property("bad-input", badInput!)];
  const sum = (...outcomes: string[]) =>
    properties.reduce((all, it) => all + (outcomes.includes(it.outcome) ? it.worth : 0), 0);
  const [points, judged] = [sum("held"), sum("held", "violated")];
  return sampleReport({
    properties,
    options: { budget: true, ...options },
    score: { points, of: 100, judged, properties: points, budgets: 0 },
    ...(points === judged ? { verdict: "passed" } : { verdict: "failed", reason: "rejected" }),
    ...more,
  });
}

describe.each([
  ["terminal", (it: GradeReport) => gradeText(it, { cwd: "/", columns: 100, color: false })],
  [
    "page",
    (it: GradeReport) =>
      /grade-summary"[^]*?(?=grade-details)/
        .exec(gradeHtml(it, "/").split("<body>")[1]!)![0]
        .replace("<small> of ", "/"),
  ],
])("a partial run in the %s", (_, show) => {
  const levels = { judged: 1, of: 3, minutes: [] };

  test.each<[string, GradeReport, string, string | undefined]>([
    ["--only", run(["held", "not-run"], { only: "order" }), "order passed", "66.5/66.5"],
    [
      "--only, in a level",
      run(["held", "not-run"], { only: "order" }, { levels }),
      "order passed",
      "66.5/66.5",
    ],
    [
      "--only, of polish that fails",
      run(["not-run", "violated"], { only: "bad-input" }),
      "bad-input is left to polish",
      "0/3.5",
    ],
    [
      "a replay of polish that fails",
      run(["not-run", "violated"], { replay: "t" }),
      "bad-input is left to polish",
      undefined,
    ],
    ["a replay", run(["held", "not-run"], { replay: "t" }), "his input passes now", undefined],
    ["--no-budget", run(["held", "held"], { budget: false }), "properties passed", "70/70"],
    ["--runs", run(["held", "held"], { runs: 3 }, { levels }), "this trial passed", "70/70"],
  ])("%s has its own outcome and points", (_name, report, outcome, score) => {
    const text = show(report);
    expect(text).toContain(outcome);
    expect(/[\d.]+\/[\d.]+/.exec(text)?.[0]).toBe(score);
    expect(text).not.toMatch(/failed|✗|Solved/);
  });

  test("fails if a main rule breaks", () => {
    const text = show(run(["violated", "not-run"], { only: "order" }));
    expect(text).toContain("failed: your code breaks a rule");
    expect(text).toContain("0/66.5");
  });
});
