import fc from "fast-check";
import { expect, test } from "vitest";
import { fragileText } from "./fragile-text.ts";

test.each<[string, (text: string) => string]>([
  ["a", (text) => `${text}!`],
  ["a+b", (text) => text.replaceAll("+", " ")],
  ["#", (text) => text.split("#")[0]!],
  ["e\u0301", (text) => text.normalize()],
])("a failure shrinks to the piece that matters: %s", (piece, rewrite) => {
  for (const seed of [1, 2, 3]) {
    const isKept = fc.property(fragileText(), (text) => rewrite(text) === text);
    expect(fc.check(isKept, { seed }).counterexample).toEqual([piece]);
  }
});
