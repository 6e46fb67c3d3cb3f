import { existsSync } from "node:fs";
import { exampleTestsFor, type KataOnDisk, readLevels } from "../../../../graders/katas/index.ts";
import { levelExamples } from "../../../../graders/records/index.ts";

/** The example tests up to a level, or all of them, importing `module`. An older pack may have none. */
export function openExamples(kata: KataOnDisk, level: number | undefined, module: string): string {
  if (!existsSync(kata.paths.examples)) return "";
  if (level === undefined) return exampleTestsFor(kata.paths, module);
  return levelExamples(kata, readLevels(kata.paths), level, { first: 1, module });
}
