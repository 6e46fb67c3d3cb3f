import { expect, test } from "vitest";
import { withCodePoints } from "./look-alikes.ts";

test.each([
  ["caf\u00e9", "cafe\u0301", "caf\\u00e9", "cafe\\u0301"],
  ["\uac00", "\u1100\u1161", "\\uac00", "\\u1100\\u1161"],
  ["K", "\u212a", "K", "\\u212a"],
  ["a b", "a\u00a0b\u200b\u007f", "a b", "a\\u00a0b\\u200b\\u007f"],
  ["\ud800", "\u{e0001}", "\\ud800", "\\u{e0001}"],
  ['"a   b"', '"a b"  "c"', '"a \\u0020 b"', '"a b"  "c"'],
  ["café 😀", "日本…", "café 😀", "日本…"],
])("%j and %j are shown as %s and %s", (expected, actual, ...texts) => {
  const shown = withCodePoints({ what: "", expected, actual });
  expect([shown.expected, shown.actual]).toEqual(texts);
});
