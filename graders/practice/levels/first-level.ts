import { readFileSync } from "node:fs";
import { stubAtLevel } from "../../content/catalog/levels/stub-parts.ts";
import type { KataOnDisk } from "../../content/catalog/read-index.ts";
import { withoutPageLinks } from "../../content/catalog/statement-text.ts";
import type { KataLevel } from "../../content/model/kata-manifest.ts";
import { nameOf } from "../../content/model/slug.ts";
import { attemptText } from "../workspace/attempt.ts";
import { EXAMPLE_TESTS } from "../workspace/workspace.ts";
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
