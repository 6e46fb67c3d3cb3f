import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";

/** Runs a command of one build of kata in a folder, and returns what it prints. */
export type Kata = (cwd: string, ...args: string[]) => string;

const COUNT = { grades: 2_000, katas: 120, mocks: 50, drills: 3_000, cards: 2_000 };
const YEAR_MS = 365 * 86_400_000;
const SAMPLE = join(PACKAGE_ROOT, "cli/dev/e2e/released/0.8.0/practice");
const SAMPLE_MOCK = "mocks/20270105-1224-design";
const PROPERTIES = Array.from({ length: 10 }, (_, at) => [`rule-${at}`, "held", 10]);

/** Fills a folder with a year of daily practice, in the formats of 0.8.0, which later builds read too. */
export function writeYearOfUse(workspace: string, kata: Kata): void {
  mkdirSync(join(workspace, ".kata"), { recursive: true });
  const katas = slugsIn(kata(workspace, "list", "--all", "--json")).slice(0, COUNT.katas);
  const designs = designSlugs(workspace, kata);
  for (const slug of designs) writeAnswer(workspace, slug, kata);
  const writeLog = (name: string, lines: readonly object[]): void =>
    writeFileSync(
      join(workspace, ".kata", `${name}.ndjson`),
      lines.map((line) => `${JSON.stringify(line)}\n`).join(""),
    );

  const grades = overYear(COUNT.grades, (at, index) => {
    const slug = katas[Math.floor((index * katas.length) / COUNT.grades)];
    return gradeLine(slug ?? "", at, index);
  });
  const mocks = overYear(COUNT.mocks, (at, index) => {
    const folder = `mocks/2026${String(index).padStart(4, "0")}-1200-design`;
    cpSync(join(SAMPLE, SAMPLE_MOCK), join(workspace, folder), { recursive: true });
    return { ...sampleLines("history")[0], at, folder };
  });
  writeLog(
    "history",
    [...grades, ...mocks].toSorted((a, b) => a.at.localeCompare(b.at)),
  );
  writeLog(
    "drills",
    overYear(COUNT.drills, (at, index) => drillLine(designs[index % designs.length], at, index)),
  );
  writeLog(
    "cards",
    overYear(COUNT.cards, (at, index) => {
      const card = `${katas[index % katas.length]}/question-${index % 3}`;
      return { card, at, rating: index % 5 === 0 ? "again" : "good", seconds: 20 };
    }),
  );
  for (const name of ["first-designs", "walk-throughs"]) {
    writeLog(
      name,
      designs.flatMap((system) => sampleLines(name).map((line) => ({ ...line, system }))),
    );
  }
  kata(workspace, "plan", "--start", "today", "--days", "30");
}

export function designSlugs(cwd: string, kata: Kata): string[] {
  return slugsIn(kata(cwd, "worksheet", "list", "--json"));
}

/** Writes the build's own answer to a design problem as the user's worksheet. */
export function writeAnswer(workspace: string, slug: string, kata: Kata): void {
  kata(workspace, "worksheet", slug, "--for", "answers", "--out", `worksheets/${slug}.md`);
}

function slugsIn(json: string): string[] {
  return [...new Set(json.matchAll(/"slug": "(.+?)"/g).map(([, slug = ""]) => slug))];
}

/** Makes `count` entries, at even distances over the year that ends now. */
function overYear<Entry>(count: number, make: (at: string, index: number) => Entry): Entry[] {
  const startMs = Date.now() - YEAR_MS;
  return Array.from({ length: count }, (_, index) =>
    make(new Date(startMs + (index * YEAR_MS) / count).toISOString(), index),
  );
}

function sampleLines(log: string): object[] {
  const text = readFileSync(join(SAMPLE, ".kata", `${log}.ndjson`), "utf8");
  return text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as object);
}

function gradeLine(kata: string, at: string, index: number): { at: string } & object {
  const solved = index % 8 === 7;
  const hash = String(index).padStart(12, "0");
  const line = {
    schemaVersion: 2,
    id: `00000000-0000-4000-8000-${hash}`,
    kata,
    at,
    scope: "whole",
    verdict: solved ? "passed" : "failed",
    points: solved ? 100 : 40,
    solved,
    specHash: "318b230cc715",
    referenceHash: "bc0f0cefd721",
    attemptHash: hash,
    file: `attempts/${kata}/${kata}.ts`,
    seed: 20_260_101,
    versions: { kata: "0.8.0", node: process.version },
    properties: PROPERTIES,
    budgets: [],
  };
  return line;
}

function drillLine(system: string | undefined, at: string, index: number): object {
  const kind = index % 2 === 0 ? "flaw" : "follow-up";
  const score = index % 4 === 0 ? 0 : 1;
  return {
    version: 1,
    kind,
    id: `${system}/question-${index % 7}`,
    system,
    skill: ["queues", "races", "caching"][index % 3],
    at,
    title: "What happens when two servers request a key at the same time?",
    score,
    rating: score === 0 ? "again" : "good",
    seconds: 25,
    session: `${kind}/${system}`,
  };
}
