import { expect, test } from "vitest";
import { decodeText } from "./decode-text.ts";

const TEXT = "first\r\nsecond\n4 × 10\n";
const utf16 = (text: string) => Buffer.from(text, "utf16le");

test.each([
  ["UTF-8", Buffer.from(TEXT)],
  ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${TEXT}`)],
  ["UTF-16", utf16(`\uFEFF${TEXT}`)],
  ["big-endian UTF-16", utf16(`\uFEFF${TEXT}`).swap16()],
])("%s is read", (_, bytes) => {
  expect(decodeText(bytes)).toBe(TEXT);
});

test.each([
  ["line 3 is not valid UTF-8", Buffer.from(TEXT, "latin1")],
  ["line 4 is not valid UTF-8", Buffer.concat([Buffer.from(TEXT), Buffer.of(0x92)])],
  ["line 4 is not valid UTF-16LE", utf16(`\uFEFF${TEXT}a`).subarray(0, -1)],
  ["line 1 has zero bytes", utf16("plain")],
  ["line 1 has zero bytes", utf16(TEXT).swap16()],
  // Windows PowerShell's >> appends UTF-16, whatever the file's encoding.
  ["line 4 has zero bytes", Buffer.concat([Buffer.from(TEXT), utf16("more")])],
])("other bytes are refused: %s", (why, bytes) => {
  expect(() => decodeText(bytes)).toThrow(new RegExp(`^${why}.*; save the file as UTF-8$`));
});

test("a replacement character and a single zero that were saved as UTF-8 stay", () => {
  expect(decodeText(Buffer.from("a\uFFFDb\0c"))).toBe("a\uFFFDb\0c");
});

test("a named encoding applies unless there is a byte order mark", () => {
  expect(decodeText(Buffer.of(0x8a, 0x92), "windows-1252")).toBe("Š’");
  expect(decodeText(Buffer.from("\uFEFFŠ"), "windows-1252")).toBe("Š");
});
