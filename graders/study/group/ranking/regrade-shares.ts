import { loadKata } from "../../../katas/catalog/catalog.ts";
import { gradeBatch } from "../../../katas/grading/batch/grade-batch.ts";
import type { GradeReport } from "../../../model/grade-report.ts";
import type { Kata } from "../../../model/kata.ts";
import type { Library } from "../../../model/pack.ts";
import { nameOf } from "../../../model/slug.ts";
import { gradeOf } from "../../../records/history/grade.ts";
import { resultOf } from "../own/best-grades.ts";
import type { Claim, Regrade } from "./claims.ts";

interface RegradeOptions {
  readonly signal: AbortSignal;
  /** Called before a kata is used. Throwing stops the regrade. */
  prepare(kata: Kata): Promise<void>;
  onStart(claim: Claim): void;
  /** Called for each claim as soon as it is settled, so that an interruption loses little. */
  onRegrade(claim: Claim, regrade: Regrade): void;
}

/** Grades shared sources again, with all protections and the common seed. */
export async function regradeShares(
  library: Library,
  claims: readonly Claim[],
  options: RegradeOptions,
): Promise<void> {
  await gradeBatch(claims, {
    signal: options.signal,
    grade: async (claim, worker) => {
      options.onStart(claim);
      const kata = loadKata(library, claim.slug);
      await options.prepare(kata);
      return await worker.grade({ kata, files: [[`${nameOf(claim.slug)}.ts`, claim.source]] });
    },
    onOutcome: (claim, outcome) => {
      if ("error" in outcome) throw outcome.error;
      options.onRegrade(claim, regradeOf(claim, outcome.report));
    },
  });
}

function regradeOf(claim: Claim, report: GradeReport): Regrade {
  const { slug: kata, member, claimed, attemptHash, isPartial, isOfOtherSpec } = claim;
  const { points } = report.score;
  const agrees = isOfOtherSpec || (isPartial ? points >= claimed : points === claimed);
  const differs = agrees ? undefined : `${points} points here (${report.reason ?? report.verdict})`;
  // The claim is looked up by its stored hash, which an older release may have computed with CRLF.
  const result = { ...resultOf(gradeOf(report)), attemptHash };
  const regrade = { member, kata, claimed, points, differs };
  return report.verdict === "inconclusive" ? regrade : { ...regrade, result };
}
