import { expect, test } from "vitest";
import { sampleReport } from "../../../graders/fixtures/sample-report.ts";
import { gradeOf } from "../../../graders/records/history/grade.ts";
import {
  type KataHistory,
  type PastGrade,
  kataHistories,
} from "../../../graders/records/history/kata-history.ts";
import { recordsOf } from "../../../graders/records/history/records.ts";
import { historyHtml } from "./progress-files.tsx";

const MAX_PAGE_BYTES = 500_000;

/** The history of a kata with many attempts, each with a start and several grades on one day. */
function practiced(kata: string, attempts: number, gradesEach: number): KataHistory {
  const day = (index: number): string => `2026-${String(1 + (index % 12)).padStart(2, "0")}-01`;
  const starts = Array.from({ length: attempts }, (_, index) => ({
    event: "started" as const,
    kata,
    at: `${day(index)}T08:00:00.000Z`,
  }));
  const lines = starts.flatMap((start, index) => [
    start,
    ...Array.from({ length: gradesEach }, (__, minute) =>
      sampleReport({
        kata,
        specHash: minute % 2 === 0 ? "0123456789ab" : "ba9876543210",
        verdict: "passed",
        score: { points: 100, of: 100, judged: 100, properties: 70, budgets: 30 },
        budgets: [
          { id: "a", kind: "time", what: "", rule: 1, limit: 5, outcome: "within", ratio: 1.5 },
        ],
        times: {
          startedAt: `${day(index)}T09:${String(minute % 60).padStart(2, "0")}:00.000Z`,
          typesMs: 0,
          propertiesMs: 0,
          budgetsMs: 0,
          totalMs: 0,
        },
      }),
    ).map(gradeOf),
  ]);
  const specs = new Map([[kata, [{ specHash: "0123456789ab", reference: undefined }]]]);
  const [history] = kataHistories(recordsOf(lines).all, specs);
  if (history === undefined) throw new Error("no history was read");
  return history;
}

test("years of practice at a hundred katas make a page that still opens", () => {
  const katas = Array.from({ length: 100 }, (_, index) =>
    practiced(`a-kata-with-a-long-name-${index}`, 12, 30),
  );
  const html = historyHtml(katas);
  expect(Buffer.byteLength(html)).toBeLessThan(MAX_PAGE_BYTES);
  expect(html.match(/<h2>/g)).toHaveLength(10);
  for (const { kata } of katas) expect(html).toContain(`<th scope="row">${kata}</th>`);
  expect(html).toContain("To see another kata");
});

test("a single kata is shown in full", () => {
  const html = historyHtml([practiced("lru-cache", 6, 20)]);
  expect(html.match(/<h3>/g)).toHaveLength(6);
  expect(html.match(/older version<\/td>/g)).toHaveLength(60);
  expect(html).not.toContain("To see another kata");
});

test("text from a hand-edited history cannot become markup", () => {
  const history = practiced("lru-cache", 1, 1);
  const html = historyHtml([{ ...history, kata: "<script>x</script>" }]);
  expect(html).not.toContain("<script>");
  const grade = history.attempts[0]?.grades[0] as PastGrade;
  const hostile = { ...grade, at: '"><script>x</script>' };
  const attempts = [{ ...history.attempts[0], grades: [hostile] }] as KataHistory["attempts"];
  expect(historyHtml([{ ...history, attempts }])).not.toMatch(/<script>|NaN/);
});
