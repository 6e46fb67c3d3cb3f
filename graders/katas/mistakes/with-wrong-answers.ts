import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, extname, join, relative } from "node:path";
import { filesUnder } from "../../files/files-under.ts";
import { readTextFile } from "../../files/read-text-file.ts";
import { makeScratchFolder, removeScratchFolder } from "../../files/scratch-folder.ts";
import type { Kata } from "../../model/kata.ts";
import type { Subject } from "../../model/subject.ts";
import type { Mistake } from "./read-mistakes.ts";

/** A mistake as a module on disk, which a spec can judge. */
export type Wrong = Mistake & Subject;

/**
 * Writes mistakes as modules while `work` runs, skipping edits that do not apply. Each goes next to
 * its base in a temporary copy of the kata, so its imports resolve the same way.
 */
export async function withWrongAnswers<T>(
  { root, paths }: Kata,
  mistakes: readonly Mistake[],
  work: (wrongs: Wrong[]) => Promise<T>,
): Promise<T> {
  const copy = makeScratchFolder("mistakes");
  const write = (original: string, text: string): string => {
    const file = join(copy, relative(root, original));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
    return file;
  };
  try {
    for (const file of [paths.kataDir, paths.solutionDir].flatMap(filesUnder)) {
      write(file, readTextFile(file));
    }
    const wrongs = mistakes.flatMap((mistake): Wrong[] => {
      const { id, edit, source, place } = mistake;
      if (typeof source !== "string") return [];
      if (edit === undefined) return [{ ...mistake, kind: "wrong", file: place.file }];
      const name = `${id}.wrong${extname(edit.base)}`;
      const file = write(join(paths.solutionDir, dirname(edit.base), name), source);
      return [{ ...mistake, kind: "wrong", file }];
    });
    return await work(wrongs);
  } finally {
    removeScratchFolder(copy);
  }
}
