import { readFileSync } from "node:fs";
import { join } from "node:path";
import { withLf } from "../../../graders/files/line-endings.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";

/** Every ID that a release has offered. `record-ids.ts` writes it. */
export const RELEASED_FILE: string = join(PACKAGE_ROOT, "cli/dev/released-ids/released.txt");
/** The released IDs that were removed on purpose. */
export const RETIRED_FILE: string = join(PACKAGE_ROOT, "cli/dev/released-ids/retired.txt");

/** The lines of either file, without comments and blank lines. */
export function readIds(file: string): string[] {
  const lines = withLf(readFileSync(file, "utf8")).split("\n");
  return lines.filter((line) => line !== "" && !line.startsWith("#"));
}
