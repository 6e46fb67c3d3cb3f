import { expect, test } from "vitest";
import { readTime } from "./read-time.ts";

test.each([
  ["2026-12-18T23:59+01:00", "2026-12-18T22:59:00.000Z"],
  ["2026-12-18 23:59:59 UTC", "2026-12-18T23:59:59.000Z"],
  ["2018-07-01T14:22:32.365935-07:00", "2018-07-01T21:22:32.365Z"],
  ["Friday, 18 December 2026, 11:59 PM", new Date(2026, 11, 18, 23, 59).toISOString()],
  ["12/11/2026 10:00", undefined],
  ["2026-02-30T10:00Z", undefined],
])("the time %s is %s", (text, time) => {
  expect(readTime(text)).toBe(time);
});
