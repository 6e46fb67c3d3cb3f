import { expect, test } from "vitest";
import { sampleReport } from "../../../fixtures/sample-report.ts";
import { gradeOf } from "../../../records/history/grade.ts";
import { kataRecord } from "../../../records/history/kata-record.ts";
import { bestGrades } from "./best-grades.ts";

const CHEAP = { points: 100, cost: 2 };

test.for([
  ["more points at a higher cost", CHEAP, { points: 90, cost: 1 }],
  ["a lower cost at equal points", CHEAP, { points: 100, cost: 3 }],
  ["any cost before none", CHEAP, { points: 100 }],
] as const)("a share prefers %s, whichever grade came first", ([, best, other]) => {
  const grades = [best, other].map((it) => ({ ...gradeOf(sampleReport()), ...it }));
  for (const lines of [grades, grades.toReversed()])
    expect(bestGrades([kataRecord("lru-cache", lines)], new Map())).toMatchObject([best]);
});
