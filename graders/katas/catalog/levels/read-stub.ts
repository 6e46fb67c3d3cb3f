import { readFileSync } from "node:fs";
import type { KataPaths } from "../../../model/kata.ts";
import { languageOf } from "../../../model/language.ts";
import { pythonStubAtLevel } from "./python-parts.ts";
import { readLevels } from "./read-levels.ts";
import { stubAtLevel } from "./stub-parts.ts";

/** A stub in either language: all of it, or what the levels up to `level` require. */
export function readStub(paths: KataPaths, level: number | undefined): string {
  const stub = readFileSync(paths.stub, "utf8");
  if (level === undefined) return stub;
  const reduce = languageOf(paths.stub) === "python" ? pythonStubAtLevel : stubAtLevel;
  return reduce(stub, readLevels(paths), level);
}
