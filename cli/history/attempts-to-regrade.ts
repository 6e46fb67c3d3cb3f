import { KataError, findKata, readIndex } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { type Grade, isPass, isWhole } from "../record/grade.ts";
import { findGradedFile } from "../record/graded-file.ts";
import { type KataRecord, isByOlderSpec } from "../record/kata-record.ts";
import { readRecords } from "../record/records.ts";
import { type Attempt, locateAttempt } from "../workspace/locate-attempt.ts";
import { findWorkspace } from "../workspace/workspace.ts";

export interface RegradeChoice {
  readonly slugs?: readonly string[];
  /** Every attempt that is here, graded or not. */
  readonly all?: boolean;
}

export interface AttemptToRegrade extends Attempt {
  /** The grade of this very code; undefined when it was edited since, or never graded. */
  readonly grade: Grade | undefined;
}

/**
 * The attempts that are meant: those named, all, or those that an older spec graded.
 * @throws KataError as `locateAttempt`, for one that is named.
 */
export async function attemptsToRegrade(
  ctx: CliContext,
  { slugs = [], all }: RegradeChoice,
): Promise<readonly AttemptToRegrade[]> {
  const records = readRecords(ctx);
  const isNamed = slugs.length > 0;
  const meant = isNamed
    ? await Promise.all([...new Set(slugs)].map((slug) => findKata(ctx, slug)))
    : (await readIndex(ctx)).filter(
        (entry) => all === true || isByOlderSpec(records.of(entry.slug), entry),
      );
  const found = await Promise.all(
    meant.map(async ({ slug }) => {
      const record = records.of(slug);
      try {
        const current = await locateAttempt(ctx, slug, undefined, "regrade");
        return gradedAttempt(ctx, record, current.file) ?? { ...current, grade: undefined };
      } catch (error) {
        if (!(error instanceof KataError) || error.code !== "attempt-missing") throw error;
        const graded = gradedAttempt(ctx, record);
        if (graded === undefined && isNamed) throw error;
        return graded;
      }
    }),
  );
  return found.filter((attempt) => attempt !== undefined);
}

/** The code of the latest pass that is still here; failing that, of the best or the last full grade. */
function gradedAttempt(
  { cwd }: CliContext,
  { kata: slug, grades, best }: KataRecord,
  current?: string,
): AttemptToRegrade | undefined {
  const workspace = findWorkspace(cwd);
  for (const grade of [...grades.filter(isPass).toReversed(), best, grades.findLast(isWhole)]) {
    const found = grade && findGradedFile(workspace, grade, current);
    if (found !== undefined) return { slug, file: found.file, workspace, grade };
  }
  return undefined;
}
