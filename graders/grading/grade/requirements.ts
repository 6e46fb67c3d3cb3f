import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stubAtLevel } from "../../content/catalog/levels/stub-parts.ts";
import { makeScratchFolder, removeScratchFolder } from "../../content/files/scratch-folder.ts";
import type { Kata } from "../../content/model/kata.ts";

/** The requirements that an attempt is graded against. */
export interface Requirements {
  /** The path of the stub that it must match. */
  readonly stub: string;
  /** The properties of the open levels; undefined when all are open. */
  readonly properties: readonly string[] | undefined;
}

/**
 * Runs `work` with the requirements of the levels up to `level`, or of the whole kata without one.
 */
export async function withRequirements<T>(
  { manifest: { levels = [] }, paths }: Kata,
  level: number | undefined,
  work: (requirements: Requirements) => Promise<T>,
): Promise<T> {
  if (level === undefined || level >= levels.length)
    return await work({ stub: paths.stub, properties: undefined });
  const dir = makeScratchFolder("level");
  try {
    const stub = join(dir, "stub.ts");
    writeFileSync(stub, stubAtLevel(readFileSync(paths.stub, "utf8"), levels, level));
    return await work({
      stub,
      properties: levels.slice(0, level).flatMap(({ properties }) => properties),
    });
  } finally {
    removeScratchFolder(dir);
  }
}
