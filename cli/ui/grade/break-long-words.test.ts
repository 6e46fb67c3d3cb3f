import fc from "fast-check";
import { expect, test } from "vitest";
import { breakLongWords } from "./break-long-words.ts";

test("breaks after a comma, or at the width", () => {
  expect(breakLongWords('{"a":1,"b":2,"c":3}', 14)).toBe('{"a":1,"b":2, "c":3}');
  expect(breakLongWords("abcdefgh", 3)).toBe("abc def gh");
  expect(breakLongWords("short words stay", 8)).toBe("short words stay");
});

test("loses nothing and leaves no word too long", () => {
  fc.assert(
    fc.property(fc.string({ maxLength: 200 }), fc.integer({ min: 1, max: 40 }), (text, width) => {
      const broken = breakLongWords(text, width);
      expect(broken.replaceAll(" ", "")).toBe(text.replaceAll(" ", ""));
      for (const word of broken.split(" ")) expect(word.length).toBeLessThanOrEqual(width);
    }),
  );
});

test("keeps a number whole", () => {
  expect(breakLongWords('{"atMs":1700000000.25}', 16)).toBe('{"atMs": 1700000000.25}');
});

test("counts columns, and never splits a character", () => {
  expect(breakLongWords("王小明😀😀😀", 5)).toBe("王小 明😀 😀😀");
  expect(breakLongWords("😀😀", 1)).toBe("😀 😀");
});
