import { existsSync } from "node:fs";
import { chapterPage } from "../../../../graders/katas/index.ts";
import type { Context, LibraryEntry } from "../../../../graders/model/index.ts";
import {
  isCoreKata,
  type ListRow,
  readKataList,
  describeReading,
  chapterIdOf,
  nameOfId,
  readPackLessons,
  titleWithPack,
} from "../../../../graders/study/index.ts";
import type { KataChapter, ListedKata } from "../../api/katas.ts";

const STATES = { new: "new", tried: "started", passed: "solved", "gave-up": "gave-up" } as const;

export async function listKatas(ctx: Context): Promise<KataChapter[]> {
  const { rows } = await readKataList(ctx);
  return [...new Map(rows.map((row) => [chapterIdOf(row), row]))].map(([name, entry]) => ({
    ...chapterOf(ctx, entry),
    katas: rows.filter((row) => chapterIdOf(row) === name).map(listedKata),
  }));
}

export function listedKata(row: ListRow): ListedKata {
  const { slug, title, level, minutes, record } = row;
  const state = record.isSolved ? "solved" : STATES[record.state];
  return {
    slug,
    title,
    level,
    minutes,
    state,
    isCore: isCoreKata(row),
    offersPython: row.python === true,
    bestPoints: record.best?.points,
  };
}

export function chapterOf(ctx: Context, entry: LibraryEntry): Omit<KataChapter, "katas"> {
  const name = chapterIdOf(entry);
  const title = lessonTitle(ctx, entry);
  return { name, hasLesson: title !== undefined, title: title ?? nameOfId(name) };
}

function lessonTitle(ctx: Context, entry: LibraryEntry): string | undefined {
  if (entry.pack !== undefined)
    return readPackLessons(ctx)
      .filter(({ name }) => name === chapterIdOf(entry))
      .map(titleWithPack)[0];
  const hasLesson = existsSync(chapterPage(ctx.root, entry.chapter));
  return hasLesson ? describeReading(entry.chapter, ctx.root).title : undefined;
}
