import { expect, test } from "vitest";
import { grade, HALF, share } from "../../../fixtures/sample-shares.ts";
import { compareWeek } from "./compare-week.ts";

test("a week is today and the six days before, and a solved kata is listed once", () => {
  const recentWork = [
    { date: "2026-11-14", kind: "solved", name: "too-early" },
    { date: "2026-11-15", kind: "coded", name: "lru-cache" },
    { date: "2026-11-17", kind: "solved", name: "lru-cache" },
    { date: "2026-11-17", kind: "drills", count: 4 },
    { date: "2026-11-22", kind: "drills", count: 3 },
    { date: "2027-01-01", kind: "design", name: "too-late" },
  ] as const;
  const [week] = compareWeek([{ ...share("ada"), recentWork }], "2026-11-21");
  expect(week).toMatchObject({ solved: ["lru-cache"], coded: [], designs: [], drills: 7 });
  expect(week?.days.map(({ isActive }) => Number(isActive)).join("")).toBe("1010001");
});

test("a share of an earlier release has a week too, from its grades", () => {
  const grades = [grade(), grade({ ...HALF, kata: "trie" }), grade({ kata: "old", gradedAt: "?" })];
  expect(compareWeek([share("ada", ...grades)], "2026-11-23")).toMatchObject([
    { solved: ["lru-cache"], coded: ["trie"], sharedOn: undefined },
  ]);
});

test("a pass after giving up is work, but not a solved kata", () => {
  const pasted = share("ada", grade({ gaveUp: true }));
  const recentWork = [{ date: "2026-11-20", kind: "solved", name: "lru-cache" }] as const;
  const week = { solved: [], coded: ["lru-cache"] };
  expect(compareWeek([pasted, { ...pasted, recentWork }], "2026-11-23")).toMatchObject([
    week,
    week,
  ]);
});
