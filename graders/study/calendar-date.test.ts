import { expect, test } from "vitest";
import { addDays, dateOf, daysBetween, isCalendarDate, weekdayOf } from "./calendar-date.ts";

test("date arithmetic handles month ends, leap days and daylight saving time", () => {
  expect(addDays("2026-12-31", 1)).toBe("2027-01-01");
  expect(addDays("2028-02-28", 1)).toBe("2028-02-29");
  expect(addDays("2026-03-28", 2)).toBe("2026-03-30");
  expect(daysBetween("2026-10-24", "2026-10-26")).toBe(2);
  expect(weekdayOf("2026-11-21")).toBe("Sat");
  expect(dateOf(new Date(2026, 0, 5, 23, 59))).toBe("2026-01-05");
  expect(
    ["2026-02-29", "2026-13-01", "2026-1-1", "today", "0000-00-00"].filter(isCalendarDate),
  ).toEqual([]);
});
