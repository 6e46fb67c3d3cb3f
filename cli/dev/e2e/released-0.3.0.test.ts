import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { KataHistory } from "../../../graders/records/history/kata-history.ts";
import { including } from "./including.ts";
import { ReleasedHome, type Share } from "./released-home.ts";

const PASSES = ["acme/high-water-mark", "url-shortener-service"];

// These tests change nothing that was stored, so one copy serves them all.
describe("reading what 0.3.0 stored", () => {
  const home = new ReleasedHome("0.3.0");

  test("the list and the status have every pass and round, and only the built-in kata's is outdated", async () => {
    const passes = PASSES.map((slug) => ({
      slug,
      state: "passed",
      best: 100,
      isByOlderSpec: slug === "url-shortener-service",
    }));
    expect(await home.ask("list")).toMatchObject({ katas: including(...passes) });
    expect(await home.ask("status")).toMatchObject({
      designRounds: [0, 100],
      outdated: ["url-shortener-service"],
    });
  });

  test("the history has a system kata's hint and levels, and a round whose folder is gone", async () => {
    const { katas, mocks } = await home.ask<{ katas: KataHistory[]; mocks: object[] }>("history");
    expect(katas.find(({ kata }) => kata === "url-shortener-service")?.attempts).toMatchObject([
      {
        hints: 1,
        levelMinutes: [1, 0, 0, 0],
        grades: [
          { verdict: "failed", points: 0 },
          { verdict: "ungradable", points: 0 },
          { verdict: "ungradable", points: 0 },
          { verdict: "passed", points: 100 },
        ],
      },
    ]);
    const grades = katas.flatMap((it) => it.attempts).flatMap((it) => it.grades);
    expect(grades.map((it) => it.isByOlderSpec)).toEqual([false, false, true, true, true, true]);
    const round = { kata: "url-shortener", format: "design", level: "mid" };
    expect(mocks).toMatchObject([
      { ...round, firstPoints: 0, points: 0 },
      { ...round, firstPoints: 58, points: 100 },
    ]);
  });

  test("the plan keeps its edition, and its first worksheet is done", async () => {
    const plan = await home.ask<{ days: { items: { kind: string; slug: string }[] }[] }>("plan");
    expect(plan).toMatchObject({ start: "2026-12-28", begun: true, length: 14 });
    expect(home.json("practice/.kata/plan.json")).toMatchObject({ edition: 2 });
    const sheets = plan.days
      .flatMap(({ items }) => items)
      .filter(({ kind }) => kind === "worksheet");
    expect(sheets.find(({ slug }) => slug === "url-shortener")).toMatchObject({ state: "done" });
  });

  test("a design round is still in progress", async () => {
    expect(await home.outcome("mock")).toMatchObject({
      code: 0,
      state: "open",
      format: "design",
      task: "rate-limiter",
      startedAt: "2026-12-28T03:44:20.256Z",
    });
  });

  test("worksheets in English are read, with their boxes", async () => {
    for (const [slug, box] of [
      ["url-shortener", "Click worker"],
      ["rate-limiter", "Counter store"],
    ])
      expect(await home.outcome("worksheet", "grade", `worksheets/${slug}.md`)).toMatchObject({
        problems: [],
        design: { boxes: including({ name: box }) },
      });
  });

  test("a finished round has its sheet with three estimates, and its log for a reviewer", async () => {
    const sheet = "mocks/20261228-0343-design/worksheet.md";
    expect(await home.outcome("worksheet", "grade", sheet)).toMatchObject({
      parsed: { rows: { filled: 3, asked: 3 } },
    });
    expect(await home.kata("worksheet", sheet, "--for", "reviewer", "--out", "-")).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("add two replicas"),
    });
  });

  test("a system of the user's own loads, and its sheet is read", async () => {
    expect(await home.outcome("worksheet", "grade", "worksheets/pastebin.md")).toMatchObject({
      system: "pastebin",
      parsed: { rows: { filled: 4 } },
    });
  });

  test("a group has the shared grades and design rounds", async () => {
    const board = await home.ask<{ katas: object[]; mocks: object[] }>(
      "group",
      "compare",
      "../group",
    );
    expect(board.katas).toMatchObject(
      PASSES.map((kata) => ({ kata, standings: [{ member: "ada", grade: { points: 100 } }] })),
    );
    expect(JSON.stringify(board.mocks)).toContain("url-shortener");
  });

  // Adds a second member with current spec hashes, because a sole member is ranked even with an outdated grade.
  test("a shared grade ties with today's only where the spec has not changed", async () => {
    const { katas } = await home.ask<{ katas: { slug: string; specHash: string }[] }>("list");
    const share = home.json<Share>("group/ada.kata.json");
    const grades = share.grades.map((grade) => ({
      ...grade,
      specHash: katas.find(({ slug }) => slug === grade.kata)?.specHash,
    }));
    writeFileSync(join(home.dir, "bob.kata.json"), JSON.stringify({ ...share, as: "bob", grades }));
    expect(await home.ask("group", "compare", "../group", "../bob.kata.json")).toMatchObject({
      katas: [
        { kata: PASSES[0], standings: [{ place: 1 }, { place: 1 }] },
        {
          kata: PASSES[1],
          standings: [
            { member: "bob", place: 1 },
            expect.not.objectContaining({ place: expect.anything() }),
          ],
        },
      ],
    });
  });
});
