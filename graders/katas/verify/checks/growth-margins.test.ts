import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { judgedGrowth } from "../../../fixtures/judged-growth.ts";
import { TOYS } from "../../../fixtures/toys.ts";
import type { Evidence } from "../evidence.ts";
import { separateRemarks } from "../remarks.ts";
import { growthMargins } from "./growth-margins.ts";

function evidenceOf(factors: readonly number[], root = PACKAGE_ROOT): Evidence {
  const tries = factors.map(judgedGrowth);
  const kata = { root, paths: {}, manifest: {}, wrongs: [{ name: "w" }] };
  return {
    kata,
    budgets: { w: tries.slice(-1) },
    budgetTries: { w: tries },
  } as unknown as Evidence;
}

test.each([
  [[16], []],
  [[12, 16], []],
  [[14, 12], ["w only just fails grows: 1.20 times the limit"]],
  [[9, 30], ["w passes grows in 1 of 2 measurements"]],
  [[9, 9, 9, 9], []],
])("with a limit of 10x, a mistake that is measured at %j gets %j", (factors, messages) => {
  expect(growthMargins.find(evidenceOf(factors)).map(({ message }) => message)).toEqual(messages);
});

test.each([
  ["a built-in kata", PACKAGE_ROOT, 1, 0],
  ["another author's kata", TOYS, 0, 1],
])("a thin margin in %s", (_, root, findings, remarks) => {
  const evidence = evidenceOf([12, 12], root);
  const sorted = separateRemarks(evidence.kata, growthMargins.find(evidence), []);
  expect([sorted.findings.length, sorted.remarks.length]).toEqual([findings, remarks]);
});
