import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { loadKata } from "../../../katas/catalog/catalog.ts";
import { budgetedRules } from "./budgeted-rules.ts";

const { paths } = loadKata({ root: PACKAGE_ROOT }, "staged-kv-store");

test("names the open rules that have a budget, and none of a later level", () => {
  expect(budgetedRules(paths, 1)).toEqual([]);
  expect(budgetedRules(paths, 2).map(({ text }) => text)).toEqual([
    expect.stringMatching(/^\*\*Cost\.\*\*.*`count`/),
  ]);
  expect(budgetedRules(paths, 3)).toHaveLength(2);
});

test("has nothing to announce at the last level, which measures them", () => {
  expect(budgetedRules(paths, 5)).toEqual([]);
});
