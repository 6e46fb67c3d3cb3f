import { expect, test } from "vitest";
import { windowsWord } from "./shell-word.ts";

test.each([
  ["twitter.md", "twitter.md"],
  ["worksheets\\twitter.md", '"worksheets\\twitter.md"'],
  ["Jörg's work", `"Jörg's work"`],
  ["a&b,c", '"a&b,c"'],
  ["D:\\my group\\", '"D:\\my group\\\\"'],
  ['say "hi"', '"say ""hi"""'],
])("on Windows, %s is typed as %s", (word, typed) => {
  expect(windowsWord(word)).toBe(typed);
});
