import { expect, test } from "vitest";
import type { GradeReport } from "../../../model/grade-report.ts";
import { isTimingDependent } from "./timing-dependent.ts";

test.each([
  [{ properties: [{ outcome: "violated" }] }, false],
  [{ properties: [{ outcome: "too-slow" }] }, true],
  [{ reason: "timed-out", properties: [{ outcome: "timed-out" }] }, true],
  [{ reason: "timed-out", properties: [{ outcome: "timed-out", path: "0" }] }, false],
  [{ budgets: [{ kind: "time", outcome: "within" }] }, false],
  [{ budgets: [{ kind: "time", outcome: "inconclusive" }] }, true],
  [{ budgets: [{ kind: "growth", outcome: "over" }] }, true],
  [{ budgets: [{ kind: "memory", outcome: "over" }] }, false],
])("%j is timing-dependent: %s", (fields, expected) => {
  const report = { properties: [], budgets: [], ...fields } as unknown as GradeReport;
  expect(isTimingDependent(report)).toBe(expected);
});
