import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stubAtLevel } from "../catalog/levels/stub-parts.ts";
import { makeScratchFolder, removeScratchFolder } from "../catalog/scratch-folder.ts";
import type { Kata } from "../model/kata.ts";

/** What an attempt is held to. */
export interface Asked {
  /** The file of the stub that it must fit. */
  readonly stub: string;
  /** The properties of the open levels; undefined when all are open. */
  readonly properties: readonly string[] | undefined;
}

/** Runs `work` with what the levels up to one ask; without a level, that is the whole kata. */
export async function withAsked<T>(
  { manifest: { levels = [] }, paths }: Kata,
  level: number | undefined,
  work: (asked: Asked) => Promise<T>,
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
