import { readStub } from "../../../katas/catalog/levels/read-stub.ts";
import type { KataOnDisk } from "../../../katas/catalog/read-index.ts";
import { withoutPageLinks } from "../../../katas/catalog/statement-text.ts";
import { attemptName } from "../../../model/attempt-names.ts";
import type { KataLevel } from "../../../model/kata-manifest.ts";
import { languageOf } from "../../../model/language.ts";
import { attemptText } from "../attempt.ts";
import { testFiles } from "../test-files.ts";
import { levelExamples } from "./level-files.ts";
import { statementUpTo } from "./level-statement.ts";

/** The files of an attempt that starts at level 1. */
export function firstLevelFiles(
  kata: KataOnDisk,
  levels: readonly KataLevel[],
): Map<string, string> {
  const stub = readStub(kata.paths, 1);
  return new Map([
    [attemptName(kata.slug, languageOf(kata.paths.stub)), attemptText(kata, stub)],
    ["README.md", withoutPageLinks(statementUpTo(kata, levels, 1))],
    ...testFiles(kata, levelExamples(kata, levels, 1)),
  ]);
}
