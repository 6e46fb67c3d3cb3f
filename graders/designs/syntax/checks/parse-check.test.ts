import { expect, test } from "vitest";
import { printExpr } from "../sql/print-expr.ts";
import { parseTest } from "./parse-check.ts";

test.each([
  ["no row", "rows = 0"],
  ["no row changed", "rows = 0"],
  ["duplicate", "rows = 0"],
  ["row changed", "rows > 0"],
  ["found", "rows > 0"],
])("`%s` means `%s`", (words, sql) => {
  expect(printExpr(parseTest(words).expr)).toBe(sql);
});
