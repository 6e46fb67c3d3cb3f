import { expect, test } from "vitest";
import { sampleReport } from "../../../graders/fixtures/sample-report.ts";
import type { GradeReport, PropertyResult } from "../../../graders/model/index.ts";
import { createContext } from "../../context.ts";
import { GradeProgressLine } from "./grade-progress.ts";

const report = sampleReport({
  properties: [
    { id: "counts", outcome: "held" },
    { id: "bad-input", outcome: "violated", polish: true },
  ] as PropertyResult[],
  score: { properties: 63 } as GradeReport["score"],
});

function shown(stderrIsTty: boolean) {
  const writes: string[] = [];
  const stderr = { write: (text: string) => writes.push(text) };
  const line = new GradeProgressLine({
    ...createContext(process),
    stderr,
    stderrIsTty,
    columns: 80,
  });
  line.show({ kind: "phase", phase: "budgets", report });
  line.show({ kind: "budget", id: "add" });
  line.clear();
  return writes;
}

test("a terminal shows the result of the properties while a budget runs, and then erases it", () => {
  const [result, erasure] = shown(true).slice(-2);
  expect(result).toMatch(
    /main rules hold.\n {2}1 of 2 properties pass, for 63 of 70 points.\n {2}Left to polish: bad-input.\nTiming add/,
  );
  const blanked = erasure!.split("\u001B[A").map((row) => row.replaceAll("\r", "").length);
  expect(blanked).toEqual(
    result!
      .split("\n")
      .map((row) => row.length)
      .toReversed(),
  );
});

test("a pipe gets nothing", () => {
  expect(shown(false)).toEqual([]);
});
