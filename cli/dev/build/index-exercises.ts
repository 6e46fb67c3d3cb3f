import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { findSystems } from "../../../graders/designs/problem/find-systems.ts";
import type { System } from "../../../graders/designs/index.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { kataPaths } from "../../../graders/katas/catalog/paths.ts";
import { readIndex } from "../../../graders/katas/catalog/read-index.ts";
import { type BuiltIndex, builtIndexFile } from "../../workspace/adapter/search/built-index.ts";
import {
  designPassage,
  EXERCISE_PASSAGES_FILE,
  kataPassage,
} from "../../workspace/adapter/search/exercise-passages.ts";
import { indexWords } from "../../workspace/adapter/search/index-passages.ts";
import { readLessons } from "../../workspace/adapter/search/lesson-passages.ts";
import type { BuildStep } from "./step.mjs";

/**
 * Build step: saves the search's passages of our katas and design problems, so that the site need not download each
 * one, and the index of those and our lessons.
 */
export async function run(step: BuildStep): Promise<void> {
  step.reads("katas");
  step.reads("templates/worksheets/systems");
  const entries = await readIndex({ root: PACKAGE_ROOT });
  const katas = entries
    .filter(({ status }) => status !== "draft")
    .map((kata) => {
      const { statement } = kataPaths(PACKAGE_ROOT, kata.chapter, kata.slug);
      return kataPassage(kata, readFileSync(statement, "utf8"));
    });
  const designs = [...findSystems(PACKAGE_ROOT).values()].map((file) =>
    designPassage(JSON.parse(readFileSync(file, "utf8")) as System),
  );
  step.write(EXERCISE_PASSAGES_FILE, gzipSync(JSON.stringify([...katas, ...designs])));
  const passages = [...designs, ...katas, ...readLessons(PACKAGE_ROOT)];
  const index: BuiltIndex = { passages, words: indexWords(passages).toJSON() };
  step.write(builtIndexFile(PACKAGE_ROOT), gzipSync(JSON.stringify(index)));
}
