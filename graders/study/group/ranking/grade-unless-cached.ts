import { existsSync } from "node:fs";
import { join } from "node:path";
import type { System } from "../../../designs/problem/system.ts";
import { readCache, writeState } from "../../../files/state-file.ts";
import { buildId } from "../../../katas/catalog/build-id.ts";
import { shortHash } from "../../../katas/catalog/hash/short-hash.ts";
import { STATE } from "../../../records/workspace.ts";

interface Cached<Grade> {
  /** Identifies the build of kata and the design problem. */
  readonly stamp: string;
  readonly grades: readonly (readonly [sheet: string, grade: Grade])[];
}

/**
 * The grade of each worksheet, by its text. The last grades of a problem are saved in the workspace, because a group
 * compares again after each member's change, and grading all of its worksheets takes seconds.
 * @param grade must return plain JSON data
 */
export function gradeUnlessCached<Grade>(
  workspace: string,
  system: System,
  sheets: readonly string[],
  grade: (sheet: string) => Grade,
): ReadonlyMap<string, Grade> {
  const file = join(workspace, STATE, "cache/group", `${system.slug}.json`);
  const stamp = shortHash([buildId(), JSON.stringify(system)]);
  const parse = (json: unknown): Map<string, Grade> => {
    const cached = json as Cached<Grade>;
    return new Map(cached.stamp === stamp ? cached.grades : []);
  };
  const known = readCache(file, { parse });
  const grades = new Map([...new Set(sheets)].map((it) => [it, known?.get(it) ?? grade(it)]));
  if (sheets.every((it) => known?.has(it))) return grades;
  try {
    if (existsSync(join(workspace, STATE))) writeState(file, { stamp, grades: [...grades] });
  } catch {
    // A read-only workspace has no cache, so it grades the worksheets each time.
  }
  return grades;
}
