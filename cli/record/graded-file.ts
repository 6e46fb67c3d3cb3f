import { createHash } from "node:crypto";
import { readdirSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { HASHED_LINE_ENDS, MAX_BYTES, nameOf, readInput } from "../../graders/index.ts";
import { ATTEMPTS } from "../workspace/workspace.ts";
import type { Grade } from "./grade.ts";

/** The code that a grade judged, and where it is now. */
export interface GradedFile {
  readonly file: string;
  readonly source: string;
}

/** Whether this is the code that a grade judged, whichever line ends it had then. */
export function isGradedSource(source: string | Uint8Array, attemptHash: string): boolean {
  return asGraded(source, attemptHash) !== undefined;
}

/** The code with the line ends that the hash is of, so that older versions find it equal too. */
function asGraded(source: string | Uint8Array, attemptHash: string): Buffer | undefined {
  const text = Buffer.from(source).toString("latin1");
  // A report keeps the first 12 digits of the SHA-256.
  return HASHED_LINE_ENDS.map((lineEnds) => Buffer.from(lineEnds(text), "latin1")).find(
    (bytes) => createHash("sha256").update(bytes).digest("hex").slice(0, 12) === attemptHash,
  );
}

/**
 * Looks where the code was graded, in the attempt's usual place, and in the backups of both.
 * @param current the attempt's file, which may have been moved or renamed since
 */
export function findGradedFile(
  workspace: string,
  { kata, file, attemptHash }: Pick<Grade, "kata" | "file" | "attemptHash">,
  current?: string,
): GradedFile | undefined {
  const usual = join(workspace, ATTEMPTS, kata, `${nameOf(kata)}.ts`);
  const places = [current ?? usual, resolve(workspace, file), usual];
  for (const place of new Set([...places, ...places.flatMap(backupsOf)])) {
    try {
      const content = asGraded(readInput(place, MAX_BYTES.attempt), attemptHash);
      if (content !== undefined) return { file: place, source: content.toString() };
    } catch {
      // It was moved, removed or replaced since.
    }
  }
  return undefined;
}

/** Whether `kata start --again` or a drill set this file aside, in `<slug>.1/`, `<slug>.2/`, … */
export function isBackup(file: string): boolean {
  return /\.\d+$/.test(dirname(file));
}

function backupsOf(file: string): string[] {
  const folder = dirname(file);
  try {
    return readdirSync(dirname(folder))
      .filter((name) => name.startsWith(`${basename(folder)}.`))
      .map((name) => join(dirname(folder), name, basename(file)))
      .filter(isBackup);
  } catch {
    return []; // The folder is gone.
  }
}
