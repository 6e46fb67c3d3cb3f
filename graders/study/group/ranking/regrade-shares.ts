import { loadKata } from "../../../katas/catalog/catalog.ts";
import { offersPython } from "../../../katas/catalog/python-paths.ts";
import { gradeBatch } from "../../../katas/grading/batch/grade-batch.ts";
import { attemptName } from "../../../model/attempt-names.ts";
import type { GradeReport } from "../../../model/grade-report.ts";
import { KataError } from "../../../model/kata-error.ts";
import type { Kata } from "../../../model/kata.ts";
import type { Library } from "../../../model/pack.ts";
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
      if (claim.language === "python" && !offersPython(kata.paths))
        throw new KataError("typescript-only", { slug: kata.slug });
      const name = attemptName(claim.slug, claim.language ?? "typescript");
      return await worker.grade({ kata, files: [[name, claim.source]] });
    },
    onOutcome: (claim, outcome) => {
      if (!("error" in outcome)) return options.onRegrade(claim, regradeOf(claim, outcome.report));
      // A member's newer release may offer Python for more katas. That claim stays self-reported.
      const { error } = outcome;
      if (!(error instanceof KataError && error.code === "typescript-only")) throw error;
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
