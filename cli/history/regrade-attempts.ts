import {
  KataError,
  gradeAttempt,
  loadKata,
  type GradeReport,
  readLevels,
  type Kata,
} from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { openLevel } from "../levels/open-level.ts";
import { requireProof } from "../packs/require-proof.ts";
import { type Grade, gradeOf, isWhole } from "../record/grade.ts";
import { appendEvent, appendReport } from "../record/history-file.ts";
import { byOldestSpec, installedSpecs } from "../record/installed-specs.ts";
import type { KataRecord } from "../record/kata-record.ts";
import { readRecords } from "../record/records.ts";
import { BatchProgress } from "../terminal/batch-progress.ts";
import type { AttemptToRegrade } from "./attempts-to-regrade.ts";
import { regradeObstacle } from "./regrade-obstacle.ts";

/** A grade of an attempt now, next to the last one before. */
export interface Regraded {
  readonly kata: string;
  readonly file: string;
  /** The whole grade of this code, or else the last one; undefined when there was none. */
  readonly before: PastResult | undefined;
  /** Undefined when it could not be graded. */
  readonly after: PastResult | undefined;
  /** Why it could not be graded. */
  readonly problem: string | undefined;
  /** Whether the two were judged by specs whose scores do not count the same. */
  readonly isByNewerSpec: boolean;
  /** Whether the same code has fewer points, or a pass is none any more. */
  readonly isWorse: boolean;
}

type PastResult = Pick<Grade, "verdict" | "reason" | "specHash" | "points">;

/**
 * Grades attempts again, one after the other, and keeps each grade at once: what was done stays done
 * when the rest is interrupted. One that cannot be graded never stops the others.
 * @throws KataError `interrupted`
 */
export async function regradeAttempts(
  ctx: CliContext,
  attempts: readonly AttemptToRegrade[],
  signal: AbortSignal,
  onDone: (regraded: Regraded) => void,
): Promise<readonly Regraded[]> {
  const progress = new BatchProgress(ctx, attempts.length);
  const records = readRecords(ctx);
  const specs = await installedSpecs(
    ctx,
    attempts.map(({ slug }) => ({ kata: slug })),
  );
  const done: Regraded[] = [];
  try {
    for (const attempt of attempts) {
      const { slug, file, grade } = attempt;
      const record = records.of(slug);
      const last = grade !== undefined && isWhole(grade) ? grade : record.grades.findLast(isWhole);
      const before = last === undefined ? undefined : resultOf(last);
      const base = { kata: slug, file, before };
      const report = await gradeAgain(ctx, attempt, record, signal, (step) =>
        progress.step(slug, step),
      ).catch((error: unknown) => {
        if (!(error instanceof KataError) || error.code === "interrupted") throw error;
        return error.message;
      });
      let regraded: Regraded;
      if (typeof report === "string") {
        const compared = { isByNewerSpec: false, isWorse: false };
        regraded = { ...base, after: undefined, problem: report, ...compared };
      } else {
        const after = resultOf(gradeOf(report));
        const isByNewerSpec =
          last !== undefined &&
          byOldestSpec(last, specs).specHash !== byOldestSpec(report, specs).specHash;
        const compared = { isByNewerSpec, isWorse: isWorse(before, after) };
        regraded = { ...base, after, problem: undefined, ...compared };
      }
      done.push(regraded);
      progress.finished(slug);
      progress.clear();
      onDone(regraded);
    }
  } finally {
    progress.clear();
  }
  return done;
}

/** The new report, or why there is none. */
async function gradeAgain(
  ctx: CliContext,
  attempt: AttemptToRegrade,
  record: KataRecord,
  signal: AbortSignal,
  onStep: (step: string) => void,
): Promise<GradeReport | string> {
  const { slug, file, workspace, grade } = attempt;
  const kata = loadKata(ctx, slug);
  const obstacle = regradeObstacle(kata, attempt, record);
  if (obstacle !== undefined) return obstacle;
  await requireProof(ctx, kata);
  onStep("types and properties");
  const report = await gradeAttempt({
    kata,
    file,
    level: grade === undefined ? openLevel(ctx, kata, file)?.level : levelOf(kata, grade, record),
    budget: true,
    signal,
    onProgress: (step) => {
      if (step.kind === "started") onStep(step.property.id);
      if (step.kind === "budget") onStep(`timing ${step.id}`);
    },
  });
  appendReport(ctx, workspace, report);
  const at = ctx.now().toISOString();
  appendEvent(ctx, workspace, { event: "regraded", kata: slug, report: report.id, at });
  return report;
}

/** The level that the graded attempt reached, which may not be that of the attempt under way. */
function levelOf({ paths }: Kata, grade: Grade, { attempts }: KataRecord): number | undefined {
  const passed = attempts.find(({ grades }) => grades.includes(grade))?.levelsPassedAt?.length;
  if (isWhole(grade) || passed === undefined || passed >= readLevels(paths).length)
    return undefined;
  return passed + 1;
}

function resultOf({ verdict, reason, specHash, points }: Grade): PastResult {
  return { verdict, reason, specHash, points };
}

/** A grade without a verdict is no worse: it says nothing. */
function isWorse(before: PastResult | undefined, after: PastResult): boolean {
  if (before === undefined || after.verdict === "inconclusive") return false;
  return (
    after.points < before.points || (before.verdict === "passed" && after.verdict !== "passed")
  );
}
