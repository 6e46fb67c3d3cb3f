import { existsSync } from "node:fs";
import { chapterPage } from "../../../../graders/katas/index.ts";
import type { Context, LibraryEntry } from "../../../../graders/model/index.ts";
import {
  isCoreKata,
  type ListRow,
  readKataList,
  readLesson,
} from "../../../../graders/study/index.ts";
import type { KataChapter, ListedKata } from "../../api/katas.ts";

const STATES = { new: "new", tried: "started", passed: "solved", "gave-up": "gave-up" } as const;

export async function listKatas(ctx: Context): Promise<KataChapter[]> {
  const { rows } = await readKataList(ctx);
  return [...new Map(rows.map((row) => [chapterName(row), row]))].map(([name, entry]) => ({
    ...chapterOf(ctx, entry),
    katas: rows.filter((row) => chapterName(row) === name).map(listedKata),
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
    bestPoints: record.best?.points,
  };
}

export function chapterOf({ root }: Context, entry: LibraryEntry): Omit<KataChapter, "katas"> {
  const name = chapterName(entry);
  const hasLesson = entry.pack === undefined && existsSync(chapterPage(root, name));
  return { name, hasLesson, title: hasLesson ? readLesson(root, name).title : name };
}

function chapterName({ chapter, pack }: LibraryEntry): string {
  return pack === undefined ? chapter : `${pack.namespace}/${chapter}`;
}
