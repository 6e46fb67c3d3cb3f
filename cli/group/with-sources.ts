import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { HASHED_LINE_ENDS } from "../../graders/index.ts";
import type { Records } from "../record/records.ts";
import type { MemberGrade } from "./read-shares.ts";

/** Adds each attempt's source where the file is still the one that was graded. */
export function withSources(
  grades: readonly MemberGrade[],
  records: Records,
  workspace: string,
): { grades: MemberGrade[]; missing: string[] } {
  const missing: string[] = [];
  const added = grades.map((grade): MemberGrade => {
    const source = records
      .of(grade.kata)
      .grades.filter((each) => each.attemptHash === grade.attemptHash)
      .map(({ file }) => sourceOf(resolve(workspace, file), grade.attemptHash))
      .find((text) => text !== undefined);
    if (source === undefined) missing.push(grade.kata);
    return source === undefined ? grade : { ...grade, source };
  });
  return { grades: added, missing };
}

function sourceOf(file: string, hash: string): string | undefined {
  try {
    return gradedSource(readFileSync(file, "utf8"), hash);
  } catch {
    return undefined; // It was moved or removed since.
  }
}

/**
 * The source with the line ends that this hash is of, so that older versions find it equal too.
 * Undefined if it is not the one that was graded.
 */
export function gradedSource(source: string, hash: string): string | undefined {
  return HASHED_LINE_ENDS.map((lineEnds) => lineEnds(source)).find(
    (it) => attemptHash(it) === hash,
  );
}

/** As a report has it of a file: the first 12 digits of its SHA-256. */
function attemptHash(source: string): string {
  return createHash("sha256").update(source).digest("hex").slice(0, 12);
}
