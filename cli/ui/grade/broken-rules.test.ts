import { expect, test } from "vitest";
import { sampleReport } from "../../../graders/fixtures/sample-report.ts";
import type { PropertyResult } from "../../../graders/model/index.ts";
import { gradeHtml } from "../report/grade-html.tsx";
import { brokenRules } from "./broken-rules.ts";
import { gradeText } from "./grade-text.ts";

const failing = (...cited: number[][]): PropertyResult[] =>
  cited.map((rules, at) => ({
    id: `test-${at}`,
    rules,
    rulesText: rules.map((rule) => `Text of ${rule}.`),
    outcome: "violated",
    polish: false,
    worth: 1,
    points: 0,
    runs: 1,
    ms: 1,
    failure: { what: "keys()" },
    replay: `TOKEN${at}`,
  }));

const passing = (...cited: number[][]): PropertyResult[] =>
  failing(...cited).map((it) => ({ ...it, outcome: "held", failure: undefined }));

test.each([
  ["the rule that all failures check", failing([1, 2], [2, 8], [1, 2, 3]), [2]],
  ["no rule whose own tests pass", [...failing([1, 2], [4]), ...passing([1], [1])], [2]],
  ["a rule that only one test clears", [...failing([1, 2], [4]), ...passing([1])], [1, 2]],
  ["all of its rules if nothing tells them apart", failing([1, 2], [4]), [1, 2]],
  ["all rules of the only failure", failing([1, 2]), [1, 2]],
])("quotes %s", (_, properties, expected) => {
  expect(brokenRules(properties[0]!, properties).map(({ rule }) => rule)).toEqual(expected);
});

const report = sampleReport({ reason: "rejected", properties: failing([1, 2], [2, 8]) });
const terminal = (all: boolean) =>
  gradeText(report, { cwd: "/", columns: 80, color: false }, { all });
const page = gradeHtml(report, "/");

test("the banner and the terminal quote only the broken rule", () => {
  const banner = /class="[^"]*grade-summary[^]*?Properties:/.exec(page)?.[0];
  expect(banner).toContain("Text of 2.");
  expect(page).not.toContain("Text of 1.");
  expect(terminal(false)).toContain("Rule 2: Text of 2.\n  This property also checks rule 1.");
});

test("each replay token is printed once", () => {
  for (const text of [terminal(true), page])
    expect(text.match(/TOKEN\d/g)).toEqual(["TOKEN0", "TOKEN1"]);
  expect(terminal(true).match(/with the same --replay/g)).toHaveLength(1);
});
