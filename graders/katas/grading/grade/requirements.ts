import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stubAtLevel } from "../../catalog/levels/stub-parts.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../files/scratch-folder.ts";
import type { Kata } from "../../../model/kata.ts";

/** The requirements that an attempt is graded against. */
export interface Requirements {
  /** The path of the stub that it must match. */
  readonly stub: string;
  /** The properties to judge; undefined for all of them. */
  readonly properties: readonly string[] | undefined;
}

/** The part of a kata that a grade judges. By default, that is the whole kata. */
export interface Scope {
  /** Only the levels up to this one. Budgets belong to the last. */
  readonly level?: number | undefined;
  /** Levels whose exports and members the attempt need not have. Name the `properties` too. */
  readonly without?: readonly number[];
  /** Only these properties. Such a grade never solves the kata. */
  readonly properties?: readonly string[];
}

/** Runs `work` with the requirements of that part of the kata. */
export async function withRequirements<T>(
  { manifest: { levels = [] }, paths }: Kata,
  { level = levels.length, without = [], properties }: Scope,
  work: (requirements: Requirements) => Promise<T>,
): Promise<T> {
  if (level >= levels.length && without.length === 0)
    return await work({ stub: paths.stub, properties });
  const dir = makeScratchFolder("level");
  try {
    const stub = join(dir, "stub.ts");
    writeFileSync(stub, stubAtLevel(readFileSync(paths.stub, "utf8"), levels, level, without));
    return await work({
      stub,
      properties: properties ?? levels.slice(0, level).flatMap((it) => it.properties),
    });
  } finally {
    removeScratchFolder(dir);
  }
}
