import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { type LineEndings, withLf } from "./line-endings.ts";

/** A hash of the files' names and contents that does not depend on where their root is. */
export function hashFiles(
  root: string,
  files: readonly string[],
  lineEnds: LineEndings = withLf,
): string {
  const entries = files.map((file) =>
    JSON.stringify([relative(root, file).split(sep), lineEnds(readFileSync(file, "latin1"))]),
  );
  return createHash("sha256").update(entries.sort().join("\n")).digest("hex");
}
