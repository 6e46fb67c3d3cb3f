import { expect, test } from "vitest";
import { DAYS } from "../../../../../graders/fixtures/sample-days.ts";
import { layOutPlan } from "../../../../../graders/study/plan/lay-out-plan.ts";
import { escapeText, foldLine, planCalendar } from "./plan-calendar.ts";

test("lines are folded at 75 octets between characters, per RFC 5545 3.1", () => {
  const line = `SUMMARY:${"é".repeat(60)}😀${"x".repeat(90)}`;
  const folded = foldLine(line);
  const parts = folded.split("\r\n");
  expect(parts.length).toBeGreaterThan(2);
  for (const part of parts) expect(Buffer.byteLength(part)).toBeLessThanOrEqual(75);
  expect(folded.replaceAll("\r\n ", "")).toBe(line);
  expect(folded).not.toContain("\uFFFD");
  expect(foldLine("x".repeat(75))).toBe("x".repeat(75));
  expect(foldLine("x".repeat(76))).toBe(`${"x".repeat(75)}\r\n x`);
});

test("text is escaped per RFC 5545 3.3.11", () => {
  // The RFC's example, and a backslash.
  expect(escapeText("Project XYZ Final Review\nConference Room - 3B\nCome Prepared.")).toBe(
    String.raw`Project XYZ Final Review\nConference Room - 3B\nCome Prepared.`,
  );
  expect(escapeText("a;b,c\\d:e")).toBe(String.raw`a\;b\,c\\d:e`);
});

test("a later export cancels the days to come that it no longer has", () => {
  const [start, now] = ["2026-12-30", new Date(2026, 11, 30, 12)];
  const dates = layOutPlan({ days: DAYS, start, today: start, isDone: () => false });
  const extra = ["2026-12-29", "2027-01-02"].map((date) => ({
    ...dates[0]!,
    date,
    work: undefined,
  }));
  const later = planCalendar(dates, "kata", now, planCalendar([...dates, ...extra], "kata", now));
  const cancelled = later.split("BEGIN:VEVENT").filter((it) => it.includes("STATUS:CANCELLED"));
  expect(cancelled).toEqual([expect.stringContaining("UID:2027-01-02@kata-plan\r\n")]);
  expect(planCalendar(dates, "kata", now, later)).toBe(later);
});

test("the calendar has one event a day, each with what RFC 5545 requires", () => {
  const dates = layOutPlan({
    days: DAYS,
    start: "2026-12-30",
    today: "2026-12-30",
    isDone: () => false,
  });
  const text = planCalendar(dates, "kata", new Date("2026-11-21T09:30:00.123Z"));
  expect(text.endsWith("END:VCALENDAR\r\n")).toBe(true);
  expect(text.replaceAll("\r\n", "")).not.toMatch(/[\r\n]/);
  const lines = text.replaceAll("\r\n ", "").split("\r\n");
  expect(lines.slice(0, 2)).toEqual(["BEGIN:VCALENDAR", "VERSION:2.0"]);
  const starts = lines.filter((line) => line.startsWith("DTSTART"));
  expect(starts).toEqual(
    ["20261230", "20261231", "20270101"].map((day) => `DTSTART;VALUE=DATE:${day}`),
  );
  expect(lines.filter((line) => line.startsWith("DTEND")).at(-1)).toBe("DTEND;VALUE=DATE:20270102");
  expect(new Set(lines.filter((line) => line.startsWith("UID:"))).size).toBe(3);
  expect(lines.filter((line) => line === "DTSTAMP:20261121T093000Z")).toHaveLength(3);
  // 324 days and 9.5 hours into 2026.
  expect(lines.filter((line) => line === "SEQUENCE:28027800")).toHaveLength(3);
  expect(lines.filter((line) => line === "BEGIN:VEVENT")).toHaveLength(3);
});
