import { createHash } from "node:crypto";
import { join, resolve } from "node:path";
import { HASHED_LINE_ENDINGS } from "../../files/line-endings.ts";
import { readInput } from "../../files/read-input.ts";
import { attemptName } from "../../model/attempt-names.ts";
import { decodeLossy } from "../../model/decode-text.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";
import { languageOf } from "../../model/language.ts";
import { ATTEMPTS } from "../workspace.ts";
import { backupsOf } from "./backups.ts";
import type { Grade } from "./grade.ts";

/** The code that a grade judged, and where it is now. */
export interface GradedFile {
  readonly file: string;
  readonly source: string;
}

/** Whether this is the code that was graded, whatever its line endings were. */
export function isGradedSource(source: string | Uint8Array, attemptHash: string): boolean {
  return asGraded(source, attemptHash) !== undefined;
}

/** The code with the line endings that match the hash, so that older releases also see a match. */
function asGraded(source: string | Uint8Array, attemptHash: string): Buffer | undefined {
  const text = Buffer.from(source).toString("latin1");
  // A report stores the first 12 digits of the SHA-256.
  return HASHED_LINE_ENDINGS.map((lineEnds) => Buffer.from(lineEnds(text), "latin1")).find(
    (bytes) => createHash("sha256").update(bytes).digest("hex").slice(0, 12) === attemptHash,
  );
}

/**
 * Searches where the code was graded, the attempt's usual location, and the backups of both.
 * @param current the attempt's file, which may have been moved or renamed since
 */
export function findGradedFile(
  workspace: string,
  { kata, file, attemptHash }: Pick<Grade, "kata" | "file" | "attemptHash">,
  current?: string,
): GradedFile | undefined {
  const usual = join(workspace, ATTEMPTS, kata, attemptName(kata, languageOf(file)));
  const paths = [current ?? usual, resolve(workspace, file), usual];
  for (const path of new Set([...paths, ...paths.flatMap(backupsOf)])) {
    try {
      const content = asGraded(readInput(path, MAX_BYTES.attempt), attemptHash);
      if (content !== undefined) return { file: path, source: decodeLossy(content) };
    } catch {
      // It was moved, removed or replaced since.
    }
  }
  return undefined;
}
