import { expect, test } from "vitest";
import { PACKAGE_ROOT, readIndex } from "../../../graders/index.ts";
import { plannedReadings } from "../../../graders/practice/plan/lesson-order.ts";
import { ADDRESS } from "../api/addresses.ts";
import { listLessons, readPassages, readWholeLesson } from "./read-lessons.ts";

test("every link between lessons and katas has a page, and every picture is drawn", async () => {
  const pages = new Set([
    ...readPassages(PACKAGE_ROOT).map(({ address }) => address),
    ...(await readIndex({ root: PACKAGE_ROOT })).map(({ slug }) => ADDRESS.kata(slug)),
  ]);
  const markable: unknown[] = [];
  for (const { name } of listLessons(PACKAGE_ROOT)) {
    const { introduction = { text: "" }, sections = [] } =
      (await readWholeLesson(PACKAGE_ROOT, name)) ?? {};
    markable.push(name, ...sections.map(({ planName }) => planName));
    for (const { text, links = [], pictures = [] } of [
      introduction,
      ...sections.map(({ document }) => document),
    ]) {
      const working = links.filter(({ address }) => pages.has(address)).map(({ href }) => href);
      expect(working, name).toEqual(text.match(/(?<=\]\()[^):]*README\.md[^)]*/g) ?? []);
      expect(
        pictures.filter(({ width }) => width > 0),
        name,
      ).toHaveLength(text.match(/```mermaid|!\[/g)?.length ?? 0);
    }
  }
  expect(markable).toEqual(expect.arrayContaining(["caching/stale", ...plannedReadings()]));
});

test("a path is not a lesson", async () => {
  expect(await readWholeLesson(PACKAGE_ROOT, "caching/lru-cache")).toBeNull();
});
