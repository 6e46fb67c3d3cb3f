import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { unpackSheet } from "../../app/data/unpack-sheet.ts";
import { including } from "./including.ts";
import { ReleasedHome } from "./released-home.ts";

const RELEASE = "0.4.0";
const ROUND_SHEET = "mocks/20261229-1508-design/worksheet.md";
/** The URL shortener that Ada drew in the workspace, and shared as a link. */
const SHORTENER = {
  system: "url-shortener",
  problems: [],
  parsed: { rows: { filled: 5 } },
  design: {
    requests: { traced: 4 },
    boxes: including({ name: "Web servers" }, { name: "URL store" }, { name: "Clicks DB" }),
  },
};

interface Plan {
  readonly days: readonly { items: readonly object[] }[];
}

function expectShortenerDone({ days }: Plan): void {
  expect(days.flatMap(({ items }) => items)).toEqual(
    including({ kind: "worksheet", slug: "url-shortener", state: "done" }),
  );
}

// These tests change nothing that was stored, so one copy serves them all.
describe("reading what 0.4.0 stored", () => {
  const home = new ReleasedHome(RELEASE);
  const grade = (file: string): Promise<object> => home.outcome("worksheet", "grade", file);

  test("the plan has its interview date, a lesson that was read, and one that was skipped", async () => {
    type Item = { kind: string; slug: string; state: string; extra?: boolean };
    const plan = await home.ask<{ days: { items: Item[] }[] }>("plan");
    expect(plan).toMatchObject({
      start: "2026-12-29",
      begun: true,
      length: 14,
      interview: "2027-01-15",
    });
    const lessons = plan.days.flatMap(({ items }) => items).filter(({ kind }) => kind === "lesson");
    const found = ["interview", "numbers"].map((slug) => lessons.find((it) => it.slug === slug));
    expect(found.map((it) => [it?.state, it?.extra === true])).toEqual([
      ["done", false],
      ["open", true],
    ]);
  });

  test("two ratings of cards count, and the undone one does not", async () => {
    type Cards = { cards: { id: string; due?: string | null }[] };
    const { cards } = await home.ask<Cards>("practice", "cards", "--chapter", "interview");
    expect(Object.fromEntries(cards.map(({ id, due }) => [id, Boolean(due)]))).toMatchObject({
      "case-studies/media-uploads": true,
      "judgment/cache-or-not": true,
      "case-studies/unlisted-links": false,
    });
  });

  test("a design round with an assistant and a system round count, and solve no kata", async () => {
    const design = { kata: "url-shortener", level: "senior", firstPoints: 58, isDrawn: true };
    const system = { kata: "url-shortener-service", isScaling: true, plannedMinutes: 45 };
    expect(await home.ask("history")).toMatchObject({
      mocks: including(
        { ...design, format: "design", points: 100 },
        { ...system, format: "system", points: 100 },
      ),
    });
    expect(await home.ask("status")).toMatchObject({ designRounds: [100], solved: 0 });
  });

  test("a worksheet that passed opens whole, and stays done in the plan", async () => {
    expect(await grade("worksheets/url-shortener.md")).toMatchObject(SHORTENER);
    expectShortenerDone(await home.ask<Plan>("plan"));
  });

  test.for([
    { system: "rate-limiter", box: "Counter store", use: 2.5, estimates: 5, requests: 3 },
    { system: "typeahead", box: "Suggest API", use: 1.3, estimates: 4, requests: 4 },
  ])("$system opens whole, and the overload of $box is found", async (sheet) => {
    expect(await grade(`worksheets/${sheet.system}.md`)).toMatchObject({
      problems: [],
      parsed: { rows: { filled: sheet.estimates } },
      design: {
        requests: { traced: sheet.requests },
        missedGates: expect.arrayContaining(["peak"]),
        boxes: including({ name: sheet.box, use: expect.closeTo(sheet.use) }),
      },
    });
  });

  test("the sheet that the assistant drew opens whole, and its log is read for a reviewer", async () => {
    expect(await grade(ROUND_SHEET)).toMatchObject({
      problems: [],
      parsed: { rows: { filled: 3, asked: 3 } },
      design: {
        requests: { traced: 2 },
        boxes: including({ name: "Web" }, { name: "MySQL" }, { name: "Counter" }),
      },
    });
    expect(
      await home.kata("worksheet", ROUND_SHEET, "--for", "reviewer", "--out", "-"),
    ).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("add two replicas"),
    });
  });

  test("a design's link unpacks, and its sheet opens whole", async () => {
    const packed = home.read("Downloads/shared-design.txt").trim().replace("#/designs/shared/", "");
    writeFileSync(join(home.dir, "Downloads/shared.md"), await unpackSheet(packed));
    expect(await grade("../Downloads/shared.md")).toMatchObject(SHORTENER);
  });
});

describe("going on with what 0.4.0 stored", () => {
  test("a system round in progress ends with the first round's fix, and is recorded", async () => {
    const home = new ReleasedHome(RELEASE);
    expect(await home.ask("mock")).toMatchObject({
      state: "open",
      format: "system",
      isScaling: true,
      task: "url-shortener-service",
      startedAt: "2026-12-29T15:12:07.266Z",
      points: 0,
    });
    const attemptAt = (time: string): string =>
      join(
        home.dir,
        `practice/mocks/20261229-${time}-system/url-shortener-service/url-shortener-service.ts`,
      );
    cpSync(attemptAt("1509"), attemptAt("1512"));
    expect(await home.outcome("mock", "--done")).toMatchObject({ code: 0 });
    type Mocks = { mocks: { isScaling?: boolean; points: number }[] };
    const { mocks } = await home.ask<Mocks>("history");
    expect(mocks.filter((it) => it.isScaling).map((it) => it.points)).toEqual([100, 100]);
  });

  test("the site's zip is a workspace with its grade, plan, worksheet and attempt", async () => {
    const home = new ReleasedHome(RELEASE);
    const zip = readFileSync(join(home.dir, "Downloads/kata-workspace.zip"));
    for (const [name, bytes] of Object.entries(unzipSync(zip))) {
      if (name.endsWith("/")) continue;
      const file = join(home.dir, "Downloads", name);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, bytes);
    }
    const ask = async (...args: string[]): Promise<object> => {
      const { code, stdout } = await home.kataIn("Downloads/kata-workspace", ...args, "--json");
      expect(code).toBe(0);
      return JSON.parse(stdout) as object;
    };
    const grade = { verdict: "passed", solved: true, points: 80, inBrowser: true };
    expect(await ask("history")).toMatchObject({
      katas: [{ kata: "lru-cache", attempts: [{ grades: [grade] }] }],
    });
    expect(await ask("list")).toMatchObject({
      katas: including({ slug: "lru-cache", solved: true, best: 80 }),
    });
    const plan = await ask("plan");
    expect(plan).toMatchObject({ begun: true, interview: "2027-01-15" });
    expectShortenerDone(plan as Plan);
    const sheet = "../Downloads/kata-workspace/worksheets/url-shortener.md";
    expect(await home.outcome("worksheet", "grade", sheet)).toMatchObject(SHORTENER);
    expect(await ask("grade", "lru-cache", "--no-budget")).toMatchObject({
      verdict: "passed",
      score: { points: 70 },
    });
  });
});
