import { loadKata } from "../../katas/catalog/catalog.ts";
import type { GradeReport } from "../../model/grade-report.ts";
import type { Kata } from "../../model/kata.ts";
import type { Library } from "../../model/pack.ts";
import { nameOf } from "../../model/slug.ts";
import { gradeBatch } from "../../katas/grading/batch/grade-batch.ts";
import { gradeOf } from "../../records/history/grade.ts";
import { isGradedSource } from "../../records/history/graded-file.ts";
import { type GradeResult, resultOf } from "./best-grades.ts";
import type { Comparison } from "./compare-shares.ts";
import type { Share } from "./read-shares.ts";

/** The result of grading a member's source locally, next to the points that they claim. */
export interface Regrade {
  readonly member: string;
  readonly kata: string;
  readonly claimed: number;
  /** Undefined if nothing could be graded. */
  readonly points: number | undefined;
  /** Undefined if the result matches the claim. */
  readonly differs: string | undefined;
  /** The local result; missing if there was no verdict. */
  readonly result?: GradeResult;
}

interface RegradeOptions {
  readonly signal: AbortSignal;
  /** Called before a kata is used. Throwing stops the regrade. */
  prepare(kata: Kata): Promise<void>;
  onStart(claim: Pick<Regrade, "member" | "kata">): void;
}

/** Grades every shared source again, with all protections and the common seed. */
export async function regradeShares(
  library: Library,
  { katas }: Comparison,
  options: RegradeOptions,
): Promise<readonly Regrade[]> {
  const claims = katas.flatMap(({ kata: slug, standings }) =>
    standings.flatMap(({ member, grade: { source, attemptHash, points, inBrowser }, place }) =>
      source === undefined || (place === undefined && !inBrowser)
        ? []
        : { slug, member, source, attemptHash, inBrowser, claimed: points },
    ),
  );
  const reports = new Map<object, GradeReport>();
  await gradeBatch(
    claims.filter(({ source, attemptHash }) => isGradedSource(source, attemptHash)),
    {
      signal: options.signal,
      grade: async ({ slug, member, source }, worker) => {
        options.onStart({ member, kata: slug });
        const kata = loadKata(library, slug);
        await options.prepare(kata);
        return await worker.grade({ kata, files: [[`${nameOf(slug)}.ts`, source]] });
      },
      onOutcome: (claim, outcome) => {
        if ("error" in outcome) throw outcome.error;
        reports.set(claim, outcome.report);
      },
    },
  );
  return claims.map((claim) => {
    const { slug: kata, member, claimed, attemptHash, inBrowser } = claim;
    const report = reports.get(claim);
    if (report === undefined) {
      const differs = "the source is not the one that was graded";
      return { member, kata, claimed, points: undefined, differs };
    }
    const { points } = report.score;
    // The budgets that a browser left unmeasured can only add points.
    const agrees = inBrowser ? points >= claimed : points === claimed;
    const differs = agrees
      ? undefined
      : `${points} points here (${report.reason ?? report.verdict})`;
    // The claim is looked up by its stored hash, which an older release may have computed with
    // CRLF.
    const result = { ...resultOf(gradeOf(report)), attemptHash };
    return {
      member,
      kata,
      claimed,
      points,
      differs,
      ...(report.verdict !== "inconclusive" && { result }),
    };
  });
}

/** A member's file with its claims replaced by the local results. */
export function withRegrades(share: Share, regraded: readonly Regrade[]): Share {
  let { grades } = share;
  for (const { kata, result } of regraded.filter(({ member }) => member === share.as)) {
    const claim = grades.findLast(
      (it) => it.kata === kata && it.attemptHash === result?.attemptHash,
    );
    if (claim !== undefined)
      grades = [...grades.filter((it) => it.kata !== kata), { ...claim, ...result }];
  }
  return { ...share, grades };
}
