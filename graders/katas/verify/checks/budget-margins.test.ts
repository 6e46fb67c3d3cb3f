import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { judgedGrowth } from "../../../fixtures/judged-growth.ts";
import { TOYS } from "../../../fixtures/toys.ts";
import { judgeRatio } from "../../grading/judge/judge-ratio.ts";
import type { Evidence } from "../evidence.ts";
import { separateRemarks } from "../remarks.ts";
import { budgetMargins } from "./budget-margins.ts";

function judgedTime(ratio: number) {
  const budget = { id: "takes", kind: "time", rule: 1, what: "a", maxRatio: 10 } as const;
  return judgeRatio(budget, [ratio, ratio, ratio]);
}

function evidenceOf(factors: readonly number[], judge = judgedGrowth, root = PACKAGE_ROOT) {
  const tries = factors.map((factor) => judge(factor));
  const kata = { root, paths: {}, manifest: {}, wrongs: [{ name: "w" }] };
  return {
    kata,
    budgets: { w: tries.slice(-1) },
    budgetTries: { w: tries },
  } as unknown as Evidence;
}

function findingsIn(evidence: Evidence) {
  return budgetMargins.flatMap((check) => check.find(evidence));
}

test.each([
  [[16], []],
  [[12, 16], []],
  [[14, 12], ["w only just fails grows: 1.20 times the limit"]],
  [[9, 30], ["w passes grows in 1 of 2 measurements"]],
  [[9, 9, 9, 9], []],
])("with a limit of 10x, a mistake that is measured at %j gets %j", (factors, messages) => {
  expect(findingsIn(evidenceOf(factors)).map(({ message }) => message)).toEqual(messages);
});

test.each([
  [[15], []],
  [[12, 16], []],
  [[14, 12], ["w only just fails takes: 1.20 times the limit"]],
  [[9, 30], ["w passes takes in 1 of 2 measurements"]],
  [[9, 9, 9, 9], []],
])("with a limit of 10x the reference's time, a mistake at %j gets %j", (ratios, messages) => {
  const found = findingsIn(evidenceOf(ratios, judgedTime));
  expect(found).toMatchObject(messages.map((message) => ({ check: "time-margins", message })));
});

test.each([
  ["a built-in kata", PACKAGE_ROOT, 1, 0],
  ["another author's kata", TOYS, 0, 1],
])("a thin margin in %s", (_, root, findings, remarks) => {
  for (const judge of [judgedGrowth, judgedTime]) {
    const evidence = evidenceOf([12, 12], judge, root);
    const sorted = separateRemarks(evidence.kata, findingsIn(evidence), []);
    expect([sorted.findings.length, sorted.remarks.length]).toEqual([findings, remarks]);
  }
});
