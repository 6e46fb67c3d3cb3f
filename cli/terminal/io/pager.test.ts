import { expect, test } from "vitest";
import { createContext } from "../../context.ts";
import { pagesOf, printInPages } from "./pager.ts";

test("a page ends between paragraphs, before it outgrows the screen", () => {
  expect(pagesOf("a\nb\n\nc\n\nd\n\n1\n2\n3\n4\n5\n", 80, 4)).toEqual([
    "a\nb\n\nc",
    "d",
    "1\n2\n3\n4\n5",
  ]);
});

test("waits after each section, and prints no more once the user quits", async () => {
  const keys = ["return", "q"];
  let text = "";
  const ctx = { ...createContext(process), stdout: { write: (more: string) => (text += more) } };
  expect(await printInPages(ctx, ["first", "second", "third"], async () => keys.shift())).toBe(
    false,
  );
  expect(text).toMatch(/^first\s+Press Enter[^\n]*\s+second\s+Press Enter[^\n]*\s+$/);
});
