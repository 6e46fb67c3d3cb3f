import { readFileSync } from "node:fs";
import { specFiles } from "../../../graders/katas/index.ts";
import type { KataPaths } from "../../../graders/model/index.ts";

/** A file of the tests that grade a kata. */
export interface SpecFile {
  readonly file: string;
  readonly code: string;
}

/** The spec, then the files that it imports, and last the bench. The caller has made sure that the solution is open. */
export function readSpec(paths: KataPaths): SpecFile[] {
  const rankOf = (file: string): number =>
    Number(file === paths.bench) - Number(file === paths.spec);
  return specFiles(paths)
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((file) => ({ file, code: readFileSync(file, "utf8") }));
}
