import { expect, test } from "vitest";
import { sampleReport } from "../../../graders/fixtures/sample-report.ts";
import type { GradeReport, PropertyResult } from "../../../graders/model/index.ts";
import { gradeText } from "./grade-text.ts";

const failed = (changes: Partial<GradeReport>) =>
  gradeText(
    sampleReport({ verdict: "failed", solved: false, budgets: [], output: "", ...changes }),
    {
      cwd: ".",
      columns: 80,
      color: false,
    },
  ).replaceAll(/\s+/g, " ");

test.each([
  ["timed-out", "Look for a loop that never ends"],
  ["too-slow", "Look for a scan"],
  ["memory-limit", "data that you never let go of"],
  ["output-limit", "Remove what prints"],
  ["crashed", "Fix it and grade again"],
] as const)("%s ends with a next step", (reason, step) => {
  const properties = [{ id: "model", outcome: "not-run", polish: false } as PropertyResult];
  const text = failed({ reason, properties });
  expect(text).toContain(step);
  expect(text).not.toContain("prints or logs");
  expect(failed({ reason, properties, output: "add a\n" }).includes("prints or logs")).toBe(
    reason === "timed-out" || reason === "too-slow",
  );
});

test("grading again names a file that is not the usual attempt", () => {
  const subject = { kind: "attempt", file: "/tmp/draft.ts", hash: "" };
  expect(failed({ kata: "lru-cache", verdict: "ungradable", subject })).toContain(
    "grade again: kata grade lru-cache --file /tmp/draft.ts",
  );
});

test("a missed budget names the printing, if there was any", () => {
  const over = {
    id: "add",
    kind: "time",
    what: "adds",
    rule: 1,
    limit: 5,
    outcome: "over",
  } as const;
  const reason = "over-budget";
  expect(failed({ reason, budgets: [{ ...over, prints: true }] })).toContain("prints or logs");
  expect(failed({ reason, budgets: [over] })).not.toContain("prints or logs");
});
