import { expect, test } from "vitest";
import type { GradeReport } from "../../model/grade-report.ts";
import { sampleReport } from "../../fixtures/sample-report.ts";
import { gradeOf } from "./grade.ts";
import type { HistoryLine } from "./history-line.ts";
import { kataHistories } from "./kata-history.ts";
import { recordsOf } from "./records.ts";

const SPECS = new Map([
  [
    "lru-cache",
    [
      { specHash: "equal", reference: undefined },
      { specHash: "new", reference: undefined },
    ],
  ],
]);

function at(time: string): string {
  return `2026-11-21T${time}:00.000Z`;
}

function grade(time: string, points: number, changes: Partial<GradeReport> = {}): GradeReport {
  return sampleReport({
    id: time,
    specHash: "new",
    verdict: points === 100 ? "passed" : "failed",
    score: { points, of: 100, judged: 100, properties: points, budgets: 0 },
    times: { startedAt: at(time), typesMs: 0, propertiesMs: 0, budgetsMs: 0, totalMs: 0 },
    ...changes,
  });
}

function event(name: string, time: string, more: object = {}): HistoryLine {
  return { event: name, kata: "lru-cache", at: at(time), ...more } as HistoryLine;
}

function historiesOf(reports: GradeReport[], events: HistoryLine[]) {
  const lines = [...reports.map(gradeOf), ...events].sort((a, b) => a.at.localeCompare(b.at));
  return kataHistories(recordsOf(lines).all, SPECS);
}

test("each start begins an attempt with its own grades, hints and minutes", () => {
  const lines = [
    event("started", "09:00", { timedMinutes: 30 }),
    event("hint", "09:10", { level: 1 }),
    event("hint", "09:15", { level: 2 }),
    event("started", "11:00"),
    event("hint", "11:01", { level: 3 }),
  ];
  const grades = [grade("09:20", 40), grade("09:45", 100), grade("10:00", 100), grade("11:09", 70)];
  const [kata, ...others] = historiesOf(grades, lines);
  expect(others).toEqual([]);
  expect(kata?.attempts).toMatchObject([
    { startedAt: at("09:00"), timedMinutes: 30, hints: 2, best: 100, minutesToPass: 45 },
    { startedAt: at("11:00"), hints: 1, best: 70, minutesToPass: undefined, gaveUp: false },
  ]);
  expect(kata?.attempts.map((attempt) => attempt.grades.length)).toEqual([3, 1]);
});

test("grades without a start form an attempt with no start time", () => {
  const lines = [event("started", "10:00")];
  const [kata] = historiesOf([grade("09:00", 100), grade("10:30", 100)], lines);
  expect(kata?.attempts).toMatchObject([
    { startedAt: undefined, minutesToPass: undefined, best: 100 },
    { startedAt: at("10:00"), minutesToPass: 30 },
  ]);
});

test("neither a partial grade nor a regrade counts as the first pass", () => {
  const lines = [
    event("started", "09:00"),
    event("regraded", "09:21", { report: "09:20" }),
    event("gave-up", "09:15"),
  ];
  const part = grade("09:10", 100, { options: { budget: false } });
  const [kata] = historiesOf([part, grade("09:20", 100), grade("09:30", 100)], lines);
  const [attempt] = kata?.attempts ?? [];
  expect(attempt).toMatchObject({ minutesToPass: 30, gaveUp: true });
  expect(attempt?.grades.map(({ isWhole, isRegrade }) => [isWhole, isRegrade])).toEqual([
    [false, false],
    [true, true],
    [true, false],
  ]);
});

test("viewing the solution after a pass is not giving up", () => {
  const lines = [event("started", "09:00"), event("gave-up", "09:50")];
  const [kata] = historiesOf([grade("09:30", 100)], lines);
  expect(kata?.attempts[0]?.gaveUp).toBe(false);
});

test("grades from an older spec are marked, unless the kata no longer exists", () => {
  const old = grade("09:00", 100, { specHash: "old" });
  const gone = grade("09:00", 100, { kata: "gone", specHash: "old" });
  const equal = grade("11:00", 70, { specHash: "equal" });
  const [first, second] = historiesOf([old, grade("10:00", 40), equal, gone], []);
  expect(first).toMatchObject({ kata: "gone", specHash: undefined });
  expect(first?.attempts[0]?.grades[0]?.isByOlderSpec).toBe(false);
  expect(second?.attempts[0]?.grades.map(({ isByOlderSpec }) => isByOlderSpec)).toEqual([
    true,
    false,
    false,
  ]);
  expect(second?.specHash).toBe("new");
});

test("the ratio is the geometric mean of the time budgets", () => {
  const time = { kind: "time", what: "", rule: 1, limit: 5, outcome: "within" } as const;
  const budgets = [
    { ...time, id: "a", ratio: 4 },
    { ...time, id: "b", ratio: 1 },
  ];
  const [kata] = historiesOf([grade("09:00", 100, { budgets })], []);
  expect(kata?.attempts[0]?.ratio).toBe(2);
});
