import { describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { readIndex, findKata } from "../../katas/catalog/read-index.ts";
import { readRoundAnswers, readRoundGuide } from "../../katas/catalog/read-round-guide.ts";
import { readRound } from "../../katas/catalog/read-round.ts";
import type { GradeReport } from "../../model/grade-report.ts";
import { requireRound } from "./require-round.ts";
import { scalingStatement } from "./scaling-statement.ts";
import { sharedRulesPage } from "./shared-rules-page.ts";

const MAX_WORDS = 600;
const library = { root: PACKAGE_ROOT };
const entries = (await readIndex(library)).filter(({ chapter }) => chapter === "systems");
const katas = await Promise.all(entries.map(({ slug }) => findKata(library, slug)));

describe.each(katas.filter(({ paths }) => readRound(paths) !== undefined))("$slug", (kata) => {
  const round = requireRound(kata);
  const task = `# Make ${kata.slug} scale\n\n${scalingStatement(kata, round)}`;

  test(`has a task of at most ${MAX_WORDS} words, with the limits of its own load tests`, () => {
    expect(task.trim().split(/\s+/).length).toBeLessThanOrEqual(MAX_WORDS);
    const listed = [...task.matchAll(/^- \*\*([\w-]+)\.\*\*[^]*?Limits:/gm)].map(([, id]) => id);
    expect(listed).toEqual(round.acts);
  });

  test("speaks of nothing that only the whole kata has", () => {
    expect(task).not.toMatch(/\blevels?\b|\bkata\b|\bS\d+\b|memory growth|larger size/i);
  });

  test("has hints for every test, and worked answers for every load test", () => {
    const hinted = readRoundGuide(kata).hints.flatMap(({ tests }) => tests);
    expect(hinted).toEqual(expect.arrayContaining([...round.acts, ...round.keeps]));
    expect(Object.keys(readRoundAnswers(kata))).toEqual(round.acts);
  });
});

test("a system without a guide gets its contract as the rules, and links to the shared rules", async () => {
  const kata = await findKata(library, "url-shortener-service");
  const paths = { ...kata.paths, roundGuide: `${kata.paths.roundGuide}.missing` };
  const task = scalingStatement({ ...kata, paths }, requireRound(kata));
  expect(task).toMatch(
    /\[shared rules]\(RULES\.md\)[^]*## Rules\n\n1\. \*\*Create[^]*9\. \*\*The bad day/,
  );
  expect(task).not.toMatch(/infra\.db|long-uptime|## Examples/);
});

test("the shared rules begin with the parts in use, and leave out those that the system lacks", async () => {
  const flows = [{ part: "log" }, { part: "db" }];
  const before = { properties: [{ act: { flows } }] } as GradeReport;
  const page = sharedRulesPage(await findKata(library, "ad-click-service"), before);
  expect(page.match(/^## \w+ \w+|(?<=^- \*\*)S\d+/gm)?.join(" ")).toBe(
    "## What the S8 S9 S16 ## What else S10 S11 S12 ## How your S14 S15",
  );
});
