import { readIndex } from "../../katas/catalog/read-index.ts";
import type { Context } from "../../model/context.ts";
import { KataError } from "../../model/kata-error.ts";
import { type Grade, isPass, isFullGrade, isSolving } from "../../records/history/grade.ts";
import { findGradedFile } from "../../records/history/graded-file.ts";
import { type KataRecord, isByOlderSpec } from "../../records/history/kata-record.ts";
import { readRecords } from "../../records/history/records.ts";
import { type Attempt, locateAttempt } from "../../records/attempts/locate-attempt.ts";
import { findWorkspace } from "../../records/workspace.ts";

export interface AttemptToRegrade extends Attempt {
  /** The grade of this exact code; undefined if it was edited since, or never graded. */
  readonly grade: Grade | undefined;
}

/** Selects the attempts that an older spec graded, or with `all` every attempt, graded or not. */
export async function attemptsToRegrade(
  ctx: Context,
  { all }: { readonly all?: boolean },
): Promise<readonly AttemptToRegrade[]> {
  const records = readRecords(ctx);
  const selected = (await readIndex(ctx)).filter(
    (entry) => all === true || isByOlderSpec(records.of(entry.slug), entry),
  );
  const found = await Promise.all(
    selected.map(async ({ slug }) => {
      const record = records.of(slug);
      try {
        const current = await locateAttempt(ctx, slug, undefined, "grade");
        return gradedAttempt(ctx, record, current.file) ?? { ...current, grade: undefined };
      } catch (error) {
        if (!(error instanceof KataError) || error.code !== "attempt-missing") throw error;
        return gradedAttempt(ctx, record);
      }
    }),
  );
  return found.filter((attempt) => attempt !== undefined);
}

/**
 * Finds graded code that still exists. Tries the latest passing grade, the latest solving one, the best, and then
 * the last full grade.
 */
function gradedAttempt(
  { cwd }: Context,
  { kata: slug, grades, best }: KataRecord,
  current?: string,
): AttemptToRegrade | undefined {
  const workspace = findWorkspace(cwd);
  const latest = grades.toReversed();
  for (const grade of [
    ...latest.filter(isPass),
    ...latest.filter(isSolving),
    best,
    grades.findLast(isFullGrade),
  ]) {
    const found = grade && findGradedFile(workspace, grade, current);
    if (found !== undefined) return { slug, file: found.file, workspace, grade };
  }
  return undefined;
}
