import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";
import { chapterPage } from "../../../../graders/katas/catalog/paths.ts";
import { readIndex } from "../../../../graders/katas/catalog/read-index.ts";
import { ownReadings } from "../../../../graders/study/plan/lesson-order.ts";
import { technologyFile } from "../../../../graders/study/plan/technology-page.ts";
import { Candidate } from "../../../dev/e2e/candidate.ts";
import { ADDRESS } from "../../api/addresses.ts";
import { readLessons } from "../search/lesson-passages.ts";
import { readManualAndAnswers } from "../search/manual-and-answers.ts";
import { prepareLesson } from "./prepare-markdown.ts";
import { readWholeLesson } from "./read-lessons.ts";
import { listLessons } from "./list-lessons.ts";
import { listTechnologies } from "./list-lessons.ts";

const ctx = { root: PACKAGE_ROOT, cwd: new Candidate().dir };
const PASSAGES = new Set(
  [...readLessons(ctx.root), ...readManualAndAnswers()].map(({ address }) => address),
);

test("lessons come in the order of the user's plan, and a damaged plan hides none", () => {
  const user = new Candidate();
  const list = () => listLessons({ ...ctx, cwd: user.dir });
  user.write(".kata/plan.json", JSON.stringify({ start: user.today, days: 14, edition: 2 }));
  expect(list()[0]?.name).toBe("interview");
  user.write(".kata/plan.json", "{");
  expect(list()).toEqual(listLessons(ctx));
});

test("every link between lessons and katas has a page, and every picture is drawn", async () => {
  const pages = new Set([
    ...PASSAGES,
    ...(await readIndex({ root: PACKAGE_ROOT })).map(({ slug }) => ADDRESS.kata(slug)),
  ]);
  const markable: unknown[] = [];
  for (const { name } of listLessons(ctx)) {
    const { introduction = { text: "" }, sections = [] } = (await readWholeLesson(ctx, name)) ?? {};
    markable.push(name, ...sections.map(({ planName }) => planName));
    for (const { text, links = [], pictures = [] } of [
      introduction,
      ...sections.map(({ document }) => document),
    ]) {
      for (const href of text.match(/(?<=\]\()[^):]*(?<!\.svg)(?=\))/g) ?? [])
        expect(
          links.map((link) => link.href),
          name,
        ).toContain(href);
      expect(text, name).not.toMatch(/(?<!In a terminal, )`kata |^kata /m);
      const working = links
        .filter(({ href, address }) => href.includes("README.md") && pages.has(address))
        .map(({ href }) => href);
      expect(working, name).toEqual(text.match(/(?<=\]\()[^):]*README\.md[^)]*/g) ?? []);
      expect(
        pictures.filter(({ width }) => width > 0),
        name,
      ).toHaveLength(text.match(/```mermaid|!\[/g)?.length ?? 0);
    }
  }
  expect(markable).toEqual(expect.arrayContaining(["caching/stale", ...ownReadings(ctx.cwd)]));
});

test("a path is not a lesson", async () => {
  expect(await readWholeLesson(ctx, "caching/lru-cache")).toBeNull();
});

test("every link to or from a technology's page leads to a heading, and every diagram is drawn", () => {
  const files = [
    ...listTechnologies(ctx.root).map(({ name }) => technologyFile(ctx.root, name)),
    ...listLessons(ctx).map(({ name }) => chapterPage(ctx.root, name)),
  ];
  for (const file of files) {
    const { text, links = [], pictures = [] } = prepareLesson(readFileSync(file, "utf8"), file);
    const isTechnology = !file.endsWith("README.md");
    const written = (text.match(/(?<=\]\()[^):]*(?=\))/g) ?? []).filter(
      (href) => isTechnology || href.includes("technologies/"),
    );
    const working = links.filter(({ address }) => PASSAGES.has(address)).map(({ href }) => href);
    expect(working, file).toEqual(expect.arrayContaining(written));
    if (isTechnology) expect(pictures, file).toHaveLength(text.split("```mermaid").length - 1);
  }
});
