import { readFileSync } from "node:fs";
import { stubAtLevel } from "../../../katas/catalog/levels/stub-parts.ts";
import type { KataOnDisk } from "../../../katas/catalog/read-index.ts";
import { withoutPageLinks } from "../../../katas/catalog/statement-text.ts";
import type { KataLevel } from "../../../model/kata-manifest.ts";
import { nameOf } from "../../../model/slug.ts";
import { attemptText } from "../attempt.ts";
import { EXAMPLE_TESTS } from "../../workspace.ts";
import { levelExamples } from "./level-files.ts";
import { statementUpTo } from "./level-statement.ts";

/** The files of an attempt that starts at level 1. */
export function firstLevelFiles(
  kata: KataOnDisk,
  levels: readonly KataLevel[],
): Map<string, string> {
  const stub = stubAtLevel(readFileSync(kata.paths.stub, "utf8"), levels, 1);
  return new Map([
    [`${nameOf(kata.slug)}.ts`, attemptText(kata, stub)],
    ["README.md", withoutPageLinks(statementUpTo(kata, levels, 1))],
    [EXAMPLE_TESTS, levelExamples(kata, levels, 1)],
  ]);
}
