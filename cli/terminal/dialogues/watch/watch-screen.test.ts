import { expect, test } from "vitest";
import { sampleReport } from "../../../../graders/fixtures/sample-report.ts";
import type { GradeReport, PropertyResult } from "../../../../graders/model/grade-report.ts";
import { watchScreen } from "./watch-screen.ts";

const SCENE = {
  slug: "lru-cache",
  file: "/here/lru-cache.ts",
  clock: undefined,
  hasKeys: true,
  rows: 40,
};
const SCREEN = { cwd: "/here", columns: 100, color: false };

test.each([
  ["grading", "Checking…"],
  ["timing", "The main rules hold. Timing…"],
  ["done", "Watching lru-cache.ts"],
  ["gone", "lru-cache.ts is gone. Waiting for it to come back."],
  ["broken", "Grading failed. Press r to try again, or save the file."],
] as const)("%s: shows the last report, the status and the keys", (state, status) => {
  const view = { state, report: sampleReport(), focus: "counts", note: "A note.", grades: 1 };
  const screen = watchScreen(view, SCENE, SCREEN);
  expect(screen).toMatch(/^lru-cache {2}only counts\n/);
  expect(screen).toContain("✗ failed");
  expect(screen.includes("(previous result)")).toBe(state === "grading" || state === "timing");
  expect(screen.split("\n").slice(-4)).toEqual([
    "A note.",
    status,
    expect.stringMatching(/^d\u00A0debug · .* · q\u00A0quit$/),
    "",
  ]);
});

test.each([40, 24, 14])("only the first failure is shown, and it fits %d rows", (rows) => {
  const steps = Array.from({ length: 60 }, (_, i) => `set(${i})`);
  const failure = {
    what: "size",
    expected: "1",
    actual: "2",
    steps,
    printed: "log\n".repeat(99),
  };
  const properties = ["basic", "subtle"].map((id) => ({
    id,
    failure,
    outcome: "violated" as const,
    rules: [1],
    polish: false,
    rulesText: ["A rule."],
    points: 50,
    worth: 35,
    runs: 1,
    ms: 1,
  }));
  const view = {
    state: "done" as const,
    report: sampleReport({ properties }),
    focus: undefined,
    note: undefined,
    grades: 1,
  };
  const screen = watchScreen(view, { ...SCENE, rows }, SCREEN);
  expect(screen).toMatch(/^lru-cache {2}0 of 2 properties hold.*\n✗ basic/);
  expect(screen).not.toContain("subtle");
  expect(screen).toMatch(rows === 14 ? /p shows all/ : /set\(59\)\n {2}Expected/);
  expect(screen.split("\n").length).toBeLessThanOrEqual(rows);
});

function failing(id: string, polish: boolean): PropertyResult {
  const counts = { points: 10, worth: 7, runs: 1, ms: 1 };
  const failure = { what: "it throws" };
  return { id, polish, outcome: "violated", failure, rules: [], rulesText: [], ...counts };
}

function screenOf(changes: Partial<GradeReport>): string {
  const report = sampleReport({ reason: "rejected", ...changes });
  const view = { state: "done" as const, report, focus: undefined, note: undefined, grades: 1 };
  return watchScreen(view, SCENE, SCREEN);
}

test("the idea is fixed before polish", () => {
  const properties = [failing("validates", true), failing("evicts", false)];
  expect(screenOf({ properties })).toMatch(/Fix this first:\n✗ evicts/);
});

test("a solved kata shows its score and what is left to polish", () => {
  const score = { points: 93, of: 100, judged: 100, properties: 63, budgets: 30 } as const;
  const screen = screenOf({ solved: true, score, properties: [failing("validates", true)] });
  expect(screen).toMatch(/Solved, 93\/100\..*\nLeft to polish: validates\n/);
  expect(screen).not.toContain("Fix this first");
});

test("while the budgets run, it shows the properties as the current result", () => {
  const properties = [{ id: "counts", outcome: "held", worth: 70 }] as PropertyResult[];
  const report = sampleReport({ verdict: "passed", options: { budget: false }, properties });
  const view = { state: "timing", report, focus: undefined, note: undefined, grades: 1 } as const;
  const screen = watchScreen(view, SCENE, SCREEN);
  expect(screen).toMatch(/counts +70 of +70[^]*1 of 1 properties pass[^]*Timing…/);
  expect(screen).not.toMatch(/previous result|does not count/);
});
