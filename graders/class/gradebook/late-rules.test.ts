import { expect, test } from "vitest";
import { afterLateRules, daysLate } from "./late-rules.ts";

test.each([
  ["2026-12-18T23:59:59Z", 0, 85],
  ["2026-12-19T00:00:00Z", 1, 51],
  ["2026-12-19T23:59:30Z", 1, 51],
  ["2026-12-20T00:00:00Z", 2, 17],
  ["2026-12-21T12:00:00Z", 3, 0],
  [undefined, undefined, 85],
])(
  "submitted at %s is %s days late; at 40 percent a day, 85 points become %s",
  (at, days, left) => {
    expect(daysLate(at, "2026-12-18T23:59Z")).toBe(days);
    expect(afterLateRules(85, days, 40)).toBe(left);
  },
);
