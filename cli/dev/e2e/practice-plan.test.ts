import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { Candidate } from "./candidate.ts";

let user: Candidate;
beforeEach(() => {
  user = new Candidate();
});

test("a plan is begun, followed and caught up with", async () => {
  expect(await user.kata("plan")).toContain(", if you start today:");
  user.today = "2026-11-22";
  expect(await user.kata("plan", "--start", "2026-11-21")).toMatch(
    /35-day plan: day 2 of 3[6-9], Scale/,
  );
  expect(await user.kata("plan")).toMatch(/^ {4}kata show rate-limiting \(about \d+ min\)$/m);

  user.today = "2026-11-25";
  const missed = await user.kata("plan", "--minutes", "600");
  expect(missed).toMatch(/^ {2}~ kata start token-bucket \(about 35 min, from day 2\)$/m);
  expect(missed).toMatch(/^ {2}~ kata start lru-cache \(about 30 min, from day 4\)$/m);
  const moved = missed.match(/^ {2}~ kata /gm) ?? [];
  expect(missed).toContain(`${moved.length} carried over from earlier days.`);
  const spread = await user.kata("plan", "--minutes", "30", "--all");
  expect(spread).toMatch(/^Thu 2026-11-26 Day 6, .*:\s+[a-z\s-]+\(moved\)/m);

  user.passes("token-bucket");
  const caughtUp = await user.kata("plan");
  expect(caughtUp).toMatch(/\b1 of \d+ done since 2026-11-21\./);
  expect(caughtUp).not.toMatch(/^ {2}. kata start token-bucket/m);
  for (const line of (await user.kata("plan", "--all")).split("\n")) {
    expect(line.length).toBeLessThanOrEqual(80);
  }
});

test("the calendar, a track, JSON, and what is no date", async () => {
  await user.kata("plan", "--start", "today", "--ics", "plan.ics");
  const calendar = readFileSync(join(user.dir, "plan.ics"), "utf8");
  expect(calendar.match(/BEGIN:VEVENT/g)).toHaveLength(35);
  await user.kata("plan", "--ics", "plan.ics");
  writeFileSync(join(user.dir, "mine.txt"), "mine");
  expect(await user.kata("plan", "--ics", "mine.txt")).toContain("mine.txt");

  const track = JSON.parse(await user.kata("plan", "--track", "intermediate", "--json")) as {
    track: string;
    days: { day: string; items: { slug: string }[] }[];
  };
  expect([track.track, track.days.length]).toEqual(["intermediate", 4]);
  expect(track.days[2]?.items.map(({ slug }) => slug)).toContain("bloom-filter");

  expect(await user.kata("plan", "--start", "2026-02-30")).toContain("--start does not accept");
  expect(await user.kata("plan", "--track", "expert")).toContain("--track does not accept");
  writeFileSync(join(user.dir, ".kata/plan.json"), "{");
  expect(await user.kata("plan")).toContain("cannot be read");
  expect(await user.kata("plan", "--start", "today")).toContain("day 1 of 35");
});

test("what was passed is due again, and is drilled from a blank stub", async () => {
  expect(await user.kata("practice", "drill")).toContain("Nothing to redo yet");
  await user.kata("start", "lru-cache");
  user.passes("lru-cache", 20);
  expect(await user.kata("practice", "drill")).toContain(
    "Nothing is due until 2026-11-24: lru-cache.",
  );
  const file = join(user.dir, "attempts/lru-cache/lru-cache.ts");
  const stub = readFileSync(file, "utf8");
  writeFileSync(file, "// my first answer\n");

  user.today = "2026-11-25";
  expect(await user.kata("status")).toContain("Due again: lru-cache (kata practice drill)");
  expect(await user.kata("practice", "drill", "--list")).toMatch(
    /^lru-cache {2}2026-11-24 {2}1 d overdue {2}good/m,
  );
  expect(readFileSync(file, "utf8")).toBe("// my first answer\n");
  const drill = await user.kata("practice", "drill");
  expect(drill).toContain("Your work is backed up in attempts/lru-cache.1");
  expect(readFileSync(file, "utf8")).toBe(stub);
  expect(await user.kata("practice", "drill")).toContain("You have already restarted lru-cache.");

  // Taking a hint during a redo rates the pass as "hard", even though the user could already see all hints.
  await user.kata("hint", "lru-cache");
  user.passes("lru-cache", 20);
  expect(await user.kata("practice", "drill", "--list")).toMatch(/hard +2 +~30$/m);
  expect(await user.kata("status")).not.toContain("Due again");
  await user.kata("practice", "drill", "lru-cache");
  await user.kata("review", "lru-cache", "--solution");
  expect(await user.kata("practice", "drill", "--list")).toMatch(/again +3 +~30$/m);
});

test("a script is warned, and not asked, before an answer that the plan keeps unseen", async () => {
  await user.kata("plan", "--start", "today", "--days", "14");
  const answer = (slug: string) => user.kata("worksheet", slug, "--for", "answers");
  expect(await answer("payments")).toMatch(
    /^Your plan keeps Payments for a mock interview[^]*Wrote/,
  );
  expect(await answer("payments")).not.toContain("Your plan keeps");
  expect(await answer("url-shortener")).not.toContain("Your plan keeps");
});

test("an interviewer's script has the answers, so the system no longer counts as unseen", async () => {
  await user.kata("plan", "--start", "today", "--days", "14");
  await user.kata("worksheet", "payments", "--for", "interviewer");
  expect(await user.kata("worksheet", "payments", "--for", "answers")).toMatch(/^Wrote/);
});

test("the grade of a blank sheet warns too, before it reveals such an answer", async () => {
  await user.kata("plan", "--start", "today", "--days", "14");
  await user.kata("worksheet", "payments");
  expect(await user.kata("worksheet", "grade", "payments", "--reveal")).toContain(
    "Your plan keeps Payments",
  );
});
