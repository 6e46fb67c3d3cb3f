import { expect, test } from "vitest";
import { textBlocks } from "./text-blocks.ts";

test("a result that fits is left alone", () => {
  expect(textBlocks("a".repeat(8_000))).toEqual(["a".repeat(8_000)]);
});

test.for(["a", "😀", "字 ", "a line\n", "two\nlines\n\n"])(
  "a long run of %j is split between its units, and nothing is lost",
  (unit) => {
    const text = `Title\n\n${unit.repeat(9_000)}`;
    const blocks = textBlocks(text);
    for (const block of blocks) expect(Buffer.byteLength(block)).toBeLessThanOrEqual(8_000);
    for (const block of blocks.slice(1)) expect(block.slice(0, unit.length)).toBe(unit);
    expect(blocks[0]).toContain(`Title\n\n(This result has ${blocks.length} blocks`);
    expect(blocks.join("").replace(/\n\n\(.*\)/g, "")).toBe(text);
  },
);
