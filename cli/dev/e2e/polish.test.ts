import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { ideaHolds, polishLeft } from "../../../graders/katas/grading/judge/idea.ts";
import { GradeReport } from "../../../graders/model/grade-report.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const REFERENCE = readFileSync(
  join(PACKAGE_ROOT, "solutions/caching/lru-cache/solution.ts"),
  "utf8",
).replace(
  /^import .*/,
  "export interface LruOptions<K, V> { capacity: number; onEvict?: (key: K, value: V) => void }",
);

async function grade(source: string, ...args: string[]) {
  const folder = awkwardFolder();
  writeFileSync(join(folder, "lru.ts"), source);
  const run = await runCli(folder, ["grade", "lru-cache", "--file", "lru.ts", "--json", ...args]);
  return { code: run.code, report: GradeReport.parse(JSON.parse(run.stdout)) };
}

test("without validation, budgets are measured and every missed case is listed", async () => {
  const { code, report } = await grade(REFERENCE.replace(/throw new RangeError.*/, ""));
  const [left, ...more] = polishLeft(report.properties);
  expect([left?.id, more]).toEqual(["bad-capacity", []]);
  const cases = [left?.failure, ...(left?.failure?.otherCases ?? [])].map((it) => it?.what);
  expect(cases).toEqual(
    expect.arrayContaining([-1, 0, Number.NaN].map((n) => expect.stringMatching(`capacity.*${n}`))),
  );
  expect(report.budgets).toHaveLength(3);
  // A busy machine may leave a budget undecided.
  if (report.verdict === "inconclusive") return;
  expect([code, report.verdict, report.solved, report.score.points]).toEqual([
    1,
    "failed",
    true,
    97.9,
  ]);
});

test("a plain object that lets a key change a built-in loses only that property", async () => {
  const start = "set(key: K, value: V): void {";
  const counting = `${start} const stats: any = {}; (stats[key as any] ??= {}).sets = 1;`;
  const { report } = await grade(REFERENCE.replace(start, counting), "--no-budget");
  expect(polishLeft(report.properties).map(({ id }) => id)).toEqual(["odd-keys"]);
  expect([ideaHolds(report), report.solved, report.score.points]).toEqual([true, false, 67.2]);
});
