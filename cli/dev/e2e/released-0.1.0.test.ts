import { dirname } from "node:path";
import { describe, expect, test } from "vitest";
import type { KataHistory } from "../../../graders/records/history/kata-history.ts";
import { ReleasedHome, type Line, type Share } from "./released-home.ts";

/** Returns the state that a kata should have after these history lines. */
function stateAfter(lines: readonly Line[]): string {
  if (lines.some(({ verdict }) => verdict === "passed")) return "passed";
  if (lines.some(({ event }) => event === "gave-up")) return "gave-up";
  return lines.some(({ verdict, event }) => verdict ?? event === "started") ? "tried" : "new";
}

// Every later version must read everything that a release stored. The expected values come from the stored files.
// Points may rise. If they have to fall, write the reason here.
describe("what 0.1.0 stored", () => {
  const release = "0.1.0";

  test("each kata keeps its state, its points and all that happened to it", async () => {
    const home = new ReleasedHome(release);
    const list = await home.ask<{ katas: { slug: string; best: number | null }[] }>("list");
    const past = await home.ask<{ katas: KataHistory[] }>("history");
    const history = home.history();
    for (const slug of new Set(history.map(({ kata }) => kata))) {
      const lines = history.filter(({ kata }) => kata === slug);
      const grades = lines.filter(({ verdict }) => verdict !== undefined);
      const starts = lines.filter(({ event }) => event === "started");
      const hints = lines.filter(({ event }) => event === "hint");

      const listed = list.katas.find((kata) => kata.slug === slug);
      expect(listed).toMatchObject({ slug, state: stateAfter(lines) });
      const best = Math.max(0, ...grades.map(({ score }) => score.points));
      expect(listed?.best ?? 0).toBeGreaterThanOrEqual(best);

      const attempts = past.katas.find(({ kata }) => kata === slug)?.attempts ?? [];
      expect(attempts.map(({ startedAt, timedMinutes }) => [startedAt, timedMinutes])).toEqual(
        starts.map(({ at, timedMinutes }) => [at, timedMinutes]),
      );
      expect(attempts.flatMap((attempt) => attempt.grades)).toMatchObject(
        grades.map(({ id, verdict, score }) => ({ id, verdict, points: score.points })),
      );
      expect(attempts.reduce((sum, attempt) => sum + attempt.hints, 0)).toBe(hints.length);
    }
  });

  test("the status, the plan and the drills go on from there", async () => {
    const home = new ReleasedHome(release);
    const history = home.history();
    const slugs = [...new Set(history.map(({ kata }) => kata))].toSorted();
    const states = slugs.map((slug) => stateAfter(history.filter(({ kata }) => kata === slug)));
    const passed = slugs.filter((_, at) => states[at] === "passed");
    const again = slugs.filter((_, at) => states[at] === "passed" || states[at] === "gave-up");

    const status = await home.ask<{ passed: number; next: { slug: string } }>("status");
    expect(status.passed).toBe(passed.length);
    const next = await home.kata("status");
    expect(next.code).toBe(0);
    expect(next.stdout).toContain(status.next.slug);

    const { drills } = await home.ask<{ drills: { slug: string }[] }>(
      "practice",
      "drill",
      "--list",
    );
    expect(drills.map(({ slug }) => slug).toSorted()).toEqual(again);

    const plan = await home.ask<{ days: { items: { slug: string; state: string }[] }[] }>("plan");
    expect(plan).toMatchObject({ begun: true, ...home.json<object>("practice/.kata/plan.json") });
    const done = plan.days.flatMap(({ items }) => items).filter(({ state }) => state === "done");
    expect(done.map(({ slug }) => slug)).toEqual(expect.arrayContaining(passed));
  });

  test("a hunt knows what it hunts", async () => {
    const home = new ReleasedHome(release);
    const hunts = home.history().filter(({ event }) => event === "hunt");
    expect(hunts).not.toEqual([]);
    for (const { kata } of hunts) {
      expect(await home.ask("practice", "hunt", kata, "--reveal")).toMatchObject({ kata });
    }
  });

  test("an attempt that passed still passes", async () => {
    const home = new ReleasedHome(release);
    const passes = home.history().filter(({ verdict }) => verdict === "passed");
    expect(passes).not.toEqual([]);
    for (const { kata, score } of passes) {
      const report = await home.ask<Line>("grade", kata, "--no-budget");
      expect(report.score.properties).toBeGreaterThanOrEqual(score.properties);
    }
  });

  test("a group compares what was shared, grades it again and shares on", async () => {
    const home = new ReleasedHome(release);
    const files = home.files("group").filter((name) => name.endsWith(".kata.json"));
    const shares = files.map((file) => home.json<Share>(file));
    const board = await home.ask<{ katas: { standings: object[] }[] }>(
      "group",
      "compare",
      "../group",
    );
    const standings = board.katas.flatMap((kata) => kata.standings);
    for (const { as, grades } of shares) {
      for (const stored of grades) {
        const grade: unknown = expect.objectContaining(stored);
        expect(standings).toContainEqual(expect.objectContaining({ member: as, grade }));
      }
    }

    // Regrades a passing share. A failing one proves nothing, since unreadable code would also score like empty
    // code.
    const pass = shares
      .flatMap(({ grades }) => grades)
      .find(({ verdict, source }) => verdict === "passed" && source !== undefined);
    const { kata = "", points } = pass ?? {};
    const again = await home.ask("group", "compare", "../group", "--regrade", "--kata", kata);
    expect(again).toMatchObject({ regraded: [{ kata, claimed: points, points }] });

    for (const [at, { as, grades }] of shares.entries()) {
      const sources = grades.some(({ source }) => source !== undefined) ? ["--with-source"] : [];
      const shared = await home.kata("group", "share", "--as", as, "--to", "../group", ...sources);
      expect(shared).toMatchObject({ code: 0, stderr: "" });
      expect(home.json(files[at] ?? "")).toMatchObject({ as, grades });
    }
  });

  test("a worksheet is read cell by cell", async () => {
    const home = new ReleasedHome(release);
    const files = [...home.files("practice/worksheets"), ...home.files("practice/interviews")];
    for (const file of files.filter((name) => name.endsWith(".md"))) {
      const lines = home.read(file).split("\n");
      const run = await home.kata("worksheet", "grade", `../${file}`, "--json");
      const graded = JSON.parse(run.stdout) as {
        estimates: { rows: { id: string; answer: string; line: number }[] };
      };
      expect(graded).toMatchObject({ problems: [] });
      for (const { id, answer, line } of graded.estimates.rows) {
        const cells = lines[line - 1]?.split("|").map((cell) => cell.trim());
        expect([cells?.[1], cells?.[4]]).toEqual([`\`${id}\``, answer]);
      }
    }
  });

  test("an interview goes on as it was set up", async () => {
    const home = new ReleasedHome(release);
    const sessions = home.files("practice/interviews").filter((name) => name.endsWith(".jsonl"));
    expect(sessions).not.toEqual([]);
    for (const session of sessions) {
      const [started = ""] = home.read(session).split("\n");
      const { setup } = JSON.parse(started) as { setup: Record<string, unknown> };
      const resume = await home.kata("mock", "--resume", `../${dirname(session)}`, "--plan");
      expect(resume.code).toBe(0);
      for (const name of ["minutes", "level", "role", "seed"]) {
        expect(resume.stdout).toContain(`${setup[name] as string}`);
      }
    }
  });

  test("a pack is found, is still fair, and judges the attempt at it", async () => {
    const home = new ReleasedHome(release);
    const { packs } = home.json<{ packs: { namespace: string }[] }>("practice/.kata/packs.json");
    const found = await home.ask("pack", "list");
    expect(found).toMatchObject({
      packs: packs.map(({ namespace }) => ({ namespace, problem: null })),
    });
    for (const { namespace } of packs) {
      const verified = await home.kata("author", "verify", namespace, "--json");
      const { results } = JSON.parse(verified.stdout) as {
        results: { kata: string; findings: { check: string }[] }[];
      };
      expect(results).not.toEqual([]);
      for (const { kata, findings } of results) {
        expect(findings).toEqual([]);
        const { stdout } = await home.kata("grade", kata, "--no-budget", "--json");
        const { score } = JSON.parse(stdout) as { score: { judged: number } };
        expect(score.judged).toBeGreaterThan(0);
      }
    }
  });
});
