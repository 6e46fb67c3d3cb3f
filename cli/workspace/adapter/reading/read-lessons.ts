import { chapterPage, readIndex } from "../../../../graders/katas/index.ts";
import type { Library } from "../../../../graders/model/index.ts";
import {
  findSection,
  isCoreKata,
  type Lesson,
  lessonsInPlanOrder,
  ownReadings,
  readLesson,
  sectionsOf,
  chapterIdOf,
  type PackLesson,
  readCards,
  readPackLessons,
} from "../../../../graders/study/index.ts";
import { headingId } from "../../../ui/markdown/heading-id.ts";

import type { LessonSummary, WholeLesson } from "../../api/lessons.ts";
import type { LocalContext } from "../local-context.ts";
import { prepareLesson } from "./prepare-markdown.ts";

type Place = Library & Pick<LocalContext, "cwd">;

type AnyLesson = Lesson & Partial<Pick<PackLesson, "pack" | "file">>;

/** Sections that are lists of links. */
const APPENDICES = new Set(["Sources", "Katas"]);

export function listLessons(ctx: Place): LessonSummary[] {
  return readAll(ctx).map(summarize);
}

export async function readWholeLesson(ctx: Place, name: string): Promise<WholeLesson | null> {
  const lessons = readAll(ctx);
  const lesson = lessons.find((it) => it.name === name);
  if (lesson === undefined) return null;
  const { pack, file = chapterPage(ctx.root, name) } = lesson;
  const next = lessons
    .slice(lessons.indexOf(lesson) + 1)
    .find((it) => it.pack?.namespace === pack?.namespace);
  const planNames = new Map(
    ownReadings(ctx.cwd)
      .filter((reading) => reading.startsWith(`${name}/`))
      .map((reading) => [findSection(lesson, reading.slice(name.length + 1))?.title, reading]),
  );
  return {
    ...summarize(lesson),
    introduction: prepareLesson(bodyOf(lesson), file, pack?.namespace),
    sections: sectionsOf(lesson).map(({ title, markdown }) => ({
      id: headingId(title),
      title,
      planName: planNames.get(title),
      document: prepareLesson(markdown, file, pack?.namespace),
    })),
    hasCards: pack === undefined || (await hasCards(ctx, name)),
    katas: (await readIndex(ctx))
      .filter((kata) => chapterIdOf(kata) === name)
      .filter((kata) => (pack === undefined ? isCoreKata(kata) : kata.status !== "draft"))
      .toSorted((a, b) => a.minutes - b.minutes)
      .map(({ slug, title, minutes }) => ({ slug, title, minutes })),
    next: next && summarize(next),
  };
}

async function hasCards(ctx: Place, chapter: string): Promise<boolean> {
  return (await readCards(ctx)).some((card) => card.chapter === chapter);
}

function readAll(ctx: Place): AnyLesson[] {
  const ours = lessonsInPlanOrder(ctx).map((name) => readLesson(ctx.root, name));
  return [...ours, ...readPackLessons(ctx)];
}

function summarize(lesson: AnyLesson): LessonSummary {
  const { name, title, minutes, pack } = lesson;
  return {
    name,
    title,
    minutes,
    topics: mainSections(lesson).map((section) => section.title),
    pack: pack && { namespace: pack.namespace, author: pack.author },
  };
}

function mainSections(lesson: Lesson): Lesson[] {
  return sectionsOf(lesson).filter(({ title }) => !APPENDICES.has(title));
}

/** What comes after the heading, up to the next section. */
export function bodyOf({ markdown }: Lesson): string {
  return markdown.replace(/^#.*/, "").replace(/^## [^]*/m, "");
}
