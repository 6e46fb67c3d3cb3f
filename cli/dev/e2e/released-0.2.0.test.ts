import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import type { KataHistory } from "../../../graders/records/history/kata-history.ts";
import { including } from "./including.ts";
import { HAS_TERMINAL, LiveCli } from "./live-cli.ts";
import { ReleasedHome } from "./released-home.ts";

describe("what 0.2.0 stored", () => {
  const release = "0.2.0";
  const PACK_KATA = "acme/high-water-mark";

  test("the list and the history have every pass, hint, give-up, level and round", async () => {
    const home = new ReleasedHome(release);
    const passes = ["lru-cache", "least-connections", PACK_KATA];
    expect(await home.ask("list")).toMatchObject({
      katas: including(...passes.map((slug) => ({ slug, state: "passed" })), {
        slug: "round-robin",
        state: "gave-up",
      }),
    });
    const history = await home.ask<{ katas: KataHistory[] }>("history");
    expect(Object.fromEntries(history.katas.map((it) => [it.kata, it.attempts]))).toMatchObject({
      "lru-cache": [
        { hints: 1, grades: [{ points: 0 }, { points: 100 }] },
        { hints: 0, grades: [{ points: 24.5 }] },
      ],
      "round-robin": [{ hints: 1, gaveUp: true }],
      "merkle-tree": [{ best: 14, levelMinutes: [1] }],
    });
    expect(history).toMatchObject({
      mocks: [{ kata: "least-connections", format: "coding", points: 100 }],
      formats: including({ format: "repair", rounds: 1 }),
    });
  });

  test("the plan, the drills and the cards go on from there", async () => {
    const home = new ReleasedHome(release);
    expect(await home.ask("plan")).toMatchObject({ start: "2026-12-26", begun: true });
    const { drills } = await home.ask<{ drills: { slug: string }[] }>(
      "practice",
      "drill",
      "--list",
    );
    expect(drills.toSorted((a, b) => a.slug.localeCompare(b.slug))).toMatchObject([
      { slug: PACK_KATA, last: "easy", isOpen: false },
      { slug: "least-connections", last: "easy", isOpen: false },
      { slug: "lru-cache", last: "hard", isOpen: true },
      { slug: "round-robin", last: "again", isOpen: false },
    ]);
    const { cards } = await home.ask<{ cards: { id: string; due: string }[] }>("practice", "cards");
    const answered = cards.filter(({ due }) => due).toSorted((a, b) => a.due.localeCompare(b.due));
    expect(answered.map(({ id }) => id)).toEqual([
      "lru-cache/lock-contention",
      "lru-cache/sampled-eviction",
      "round-robin/random-instead",
    ]);
  });

  test("a worksheet keeps its estimates and its coach's ruling", async () => {
    const home = new ReleasedHome(release);
    const grade = ["worksheet", "grade", "worksheets/shopping-cart.md"];
    expect(await home.outcome(...grade, "--rulings", "../group-rulings.json")).toMatchObject({
      problems: [],
      parsed: { rows: { filled: 5, asked: 5 } },
      expectations: including({
        id: "api.getCart",
        ruling: expect.objectContaining({ by: "coach" }),
      }),
    });
  });

  test("a group has the shared grades and the mock, and the workspace still owns its file", async () => {
    const home = new ReleasedHome(release);
    const board = await home.ask<{ katas: { kata: string }[]; mocks: object[] }>(
      "group",
      "compare",
      "../group",
    );
    expect(board.katas.toSorted((a, b) => a.kata.localeCompare(b.kata))).toMatchObject(
      [PACK_KATA, "least-connections", "lru-cache"].map((kata) => ({
        kata,
        standings: [{ member: "ada", grade: { points: 100 } }],
      })),
    );
    expect(board.mocks).toHaveLength(1);
    expect(await home.kata("group", "share", "--to", "../group")).toMatchObject({ code: 0 });
  });

  test("a class keeps its grades, seed and late rules, and a killed run goes on", async () => {
    const home = new ReleasedHome(release);
    expect(await home.outcome("class", "report", "../results")).toMatchObject({
      code: 0,
      grades: [
        { student: "ada", status: "passed", points: 100, pointsAfterLateRules: 100 },
        { student: "bob", status: "failed", points: 35, pointsAfterLateRules: 28 },
        { student: "cy", status: "ungradable", points: 0, pointsAfterLateRules: 0 },
      ],
    });
    const grade = [
      "class",
      "grade",
      "../submissions",
      "--katas",
      PACK_KATA,
      "--without-bubblewrap",
    ];
    expect(await home.outcome(...grade, "--out", "../results")).toMatchObject({
      code: 0,
      freshSeed: 1_753_516_929,
      grades: [{ points: 100 }, { points: 35 }, { points: 0 }],
    });
    // Nobody was graded again.
    expect(home.json(`results/reports/bob/${PACK_KATA}.json`)).toMatchObject({
      id: "149baecc-ebc7-4ebe-8867-1f69a526a924",
    });
    const resumed = await home.outcome(...grade, "--out", "../results-interrupted", "--no-budget");
    expect(resumed).toMatchObject({
      code: 0,
      grades: [{ points: 70 }, { points: 35 }, { points: 0 }],
    });
    // The pack's verification, which grading the class needed, can still be used.
    const verified = await home.outcome("author", "verify", "acme");
    expect(verified).toMatchObject({ results: [{ kata: PACK_KATA, findings: [] }] });
  });

  test("a replay token, a drill's backup and an attempt in levels are graded as before", async () => {
    const home = new ReleasedHome(release);
    const token = home.read("replay-token.txt").trim();
    const failure: unknown = expect.objectContaining({ steps: Array(3).fill(expect.anything()) });
    expect(await home.outcome("grade", "lru-cache", "--replay", token)).toMatchObject({
      code: 1,
      properties: including({ id: "update-is-use", outcome: "violated", failure }),
    });
    const backup = ["--file", "attempts/lru-cache.1/lru-cache.ts"];
    expect(await home.outcome("grade", "lru-cache", ...backup, "--no-budget")).toMatchObject({
      code: 0,
      verdict: "passed",
      score: { points: 70 },
    });
    expect(await home.outcome("grade", "merkle-tree", "--no-budget")).toMatchObject({
      code: 3,
      levels: { judged: 2, minutes: [1] },
    });
  });

  test("a repair and a mock that are under way can be ended", async () => {
    const home = new ReleasedHome(release);
    expect(await home.outcome("mock")).toMatchObject({
      code: 0,
      state: "open",
      format: "levels",
      task: "staged-kv-store",
      startedAt: "2026-12-26T01:39:53.593Z",
    });
    expect(await home.outcome("practice", "repair", "round-robin", "--done")).toMatchObject({
      code: 1,
      state: "ended",
      seed: 2,
      bugs: 1,
      gone: 0,
    });
    expect(await home.outcome("mock", "--done")).toMatchObject({
      code: 0,
      state: "ended",
      kata: "staged-kv-store",
      plannedMinutes: 90,
    });
  });

  test.runIf(HAS_TERMINAL)("an interview goes on with its notes", async () => {
    const home = new ReleasedHome(release);
    const folder = "interviews/rate-limiter-20261226-0138";
    const args = ["mock", "--resume", folder];
    const cli = new LiveCli(join(home.dir, "practice"), args, {}, "terminal");
    onTestFinished(() => cli.stop());
    cli.type("/done\n");
    expect(await cli.exitCode).toBe(0);
    expect(home.read(`practice/${folder}/report.md`)).toContain(
      "a local counter is fast but drifts",
    );
  });

  test("a pack for students is still accepted, and grades", async () => {
    const home = new ReleasedHome(release);
    const run = await home.kataIn("student", "grade", PACK_KATA, "--no-budget", "--json");
    expect(JSON.parse(run.stdout)).toMatchObject({
      verdict: "passed",
      score: { points: 70 },
      advisory: true,
    });
  });
});
