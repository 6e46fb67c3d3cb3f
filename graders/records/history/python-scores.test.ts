import { expect, test } from "vitest";
import { sampleReport } from "../../fixtures/sample-report.ts";
import { gradeOf, standingGrade } from "./grade.ts";
import { skimLine } from "./history-line.ts";
import { kataHistories } from "./kata-history.ts";
import { isByOlderSpec, kataRecord } from "./kata-record.ts";

function grade(file: string, pythonSpecVersion?: number, points = 90) {
  return gradeOf(
    sampleReport({
      subject: { kind: "attempt", file, hash: "0" },
      referenceHash: "0",
      pythonSpecVersion,
      solved: true,
      verdict: "failed",
      score: { points, of: 100, judged: 100, properties: points, budgets: 0 },
    }),
  );
}

test.each([
  ["a.ts", undefined, 2, false],
  ["a.py", undefined, 2, true],
  ["a.py", 2, 2, false],
  ["a.py", undefined, undefined, false],
])(
  "a grade of %s by Python tests %s, while %s is installed, is outdated: %s",
  (file, graded, pythonSpecVersion, isOutdated) => {
    const record = kataRecord("lru-cache", [skimLine(JSON.stringify(grade(file, graded)))!]);
    const current = { specHash: "0", ...(pythonSpecVersion && { pythonSpecVersion }) };
    expect(isByOlderSpec(record, { ...current, equalHashes: [] })).toBe(isOutdated);
    const specs = new Map([["lru-cache", [{ ...current, reference: undefined }]]]);
    const [history] = kataHistories([kataRecord("lru-cache", [grade(file, graded)])], specs);
    expect(history?.attempts[0]?.grades[0]?.isByOlderSpec).toBe(isOutdated);
  },
);

test("after a regrade, a higher score by older Python tests no longer stands for the kata", () => {
  expect(standingGrade([grade("a.py", undefined, 98), grade("a.py", 2, 95)])?.points).toBe(95);
});
