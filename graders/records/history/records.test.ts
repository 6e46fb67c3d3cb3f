import { expect, test } from "vitest";
import { sampleReport } from "../../fixtures/sample-report.ts";
import { type Grade, gradeOf } from "./grade.ts";
import { type HistoryLine, skimLine } from "./history-line.ts";
import { recordsOf } from "./records.ts";

const at = (minute: number) => new Date(minute * 60_000).toISOString();
const event = (name: string, minute = 0, more = {}) =>
  ({ event: name, kata: "a", at: at(minute), ...more }) as HistoryLine;
const grade = (points: number, more: Partial<Grade> = {}): Grade => ({
  ...gradeOf(sampleReport({ kata: "a", verdict: points === 100 ? "passed" : "failed" })),
  points,
  ...more,
});
const recordOf = (...lines: HistoryLine[]) => recordsOf(lines).of("a");
const [start, giveUp, hint] = [event("started"), event("gave-up"), event("hint", 0, { level: 1 })];
const noBudget = grade(70, { scope: "properties", verdict: "passed" });

test.each<[string, HistoryLine[], string]>([
  ["nothing", [], "new"],
  ["a hint alone", [hint], "new"],
  ["a start", [start], "tried begun"],
  ["a grade without a start", [grade(40)], "tried begun 40"],
  ["a trial", [start, grade(100, { scope: "trial" })], "tried begun"],
  ["no budgets", [start, noBudget], "tried begun 70"],
  ["no budgets, in format 1", [{ ...noBudget, schemaVersion: 1 }], "tried begun unlocked 70"],
  [
    "solved in a browser",
    [start, { ...noBudget, solved: true, inBrowser: true }],
    "tried unlocked 70",
  ],
  ["a level passed in a browser", [start, { ...noBudget, inBrowser: true }], "tried begun 70"],
  ["a pass is permanent", [grade(100), grade(10), giveUp], "passed unlocked 100"],
  ["a drill", [grade(100), start], "passed begun unlocked 100"],
  ["giving up", [start, giveUp, grade(40)], "gave-up unlocked 40"],
  ["starting over after it", [start, giveUp, start], "tried begun unlocked"],
])("%s", (_, lines, expected) => {
  const { state, isBegun, isUnlocked, best } = recordOf(...lines);
  const words = [state, isBegun && "begun", isUnlocked && "unlocked", best?.points];
  expect(words.filter(Boolean).join(" ")).toBe(expected);
});

test("the best grade is the last pass, else the last with the most points", () => {
  const grades = [40, 70, 10, 70, 100, 70, 100].map((points, i) => grade(points, { id: `${i}` }));
  const best = grades.map((_, i) => recordOf(...grades.slice(0, i + 1)).best?.id);
  expect(best.join("")).toBe("0113446");
});

test("an attempt ends at its first solving grade or at the solution", () => {
  const ends = (...lines: HistoryLine[]) => recordOf(...lines).attempts.map(({ end }) => end);
  const pass = (minute: number) => grade(100, { at: at(minute), id: `${minute}` });
  expect(ends(start, grade(5), hint, noBudget, pass(20), hint, pass(30), start)).toEqual([
    { outcome: "solved", at: at(20), minutes: 20, hints: 1, misses: 0 },
    undefined,
  ]);
  expect(ends(start, event("gave-up", 9), pass(20))).toMatchObject([
    { outcome: "gave-up", minutes: 9 },
  ]);
  const unknown = [{ outcome: "solved", minutes: undefined }];
  expect(ends(pass(20))).toMatchObject(unknown);
  expect(ends(start, pass(20), event("regraded", 20, { report: "20" }))).toMatchObject(unknown);
});

test("the kata that was started last comes first", () => {
  const order = (...lines: HistoryLine[]) => recordsOf(lines).all.map(({ kata }) => kata);
  expect(order(start, { ...start, kata: "b" }, grade(40), hint)).toEqual(["b", "a"]);
  expect(order(start, grade(40, { kata: "b" }))).toEqual(["b", "a"]);
  expect(order(start, { ...start, kata: "b" }, start)).toEqual(["a", "b"]);
});

const solving = (points: number, more: Partial<Grade> = {}) =>
  grade(points, { solved: true, ...more });

test("a solving grade ends the attempt and unlocks the solution, but is not a pass", () => {
  expect(recordOf(start, solving(93, { at: at(20) }))).toMatchObject({
    state: "tried",
    isSolved: true,
    isBegun: false,
    isUnlocked: true,
    attempts: [{ end: { outcome: "solved", minutes: 20 } }],
  });
  expect(recordOf(start, solving(93, { scope: "trial" })).isSolved).toBe(false);
  expect(recordOf(grade(100)).isSolved).toBe(true);
});

test("polish raises the best grade, and only a regrade by a newer spec lowers it", () => {
  const best = (...lines: HistoryLine[]) => recordOf(...lines).best?.points;
  expect(best(solving(93), solving(97), solving(93))).toBe(97);
  expect(best(solving(93), grade(100), solving(97))).toBe(100);
  expect(best(solving(93), grade(94))).toBe(93);
  expect(best(solving(97), solving(93, { specHash: "newer" }))).toBe(93);
});

test("a skimmed line still says that the kata is solved", () => {
  const text = JSON.stringify(gradeOf(sampleReport({ solved: true, referenceHash: "0" })));
  expect(skimLine(text)).toMatchObject({ solved: true });
  expect(skimLine(text)).not.toHaveProperty("properties");
});

test("a miss is a version of the code that fails on the idea or a budget", () => {
  const failing = (id: string, attemptHash: string) =>
    grade(40, { attemptHash, polish: ["validates"], properties: [[id, "violated", 5]] });
  const { attempts } = recordOf(
    start,
    { ...failing("evicts", "stub"), points: 0 },
    failing("evicts", "a"),
    failing("evicts", "a"),
    failing("validates", "b"),
    grade(85, { attemptHash: "c", reason: "over-budget" }),
    grade(100),
    failing("evicts", "d"),
  );
  expect(attempts[0]?.end?.misses).toBe(2);
});
