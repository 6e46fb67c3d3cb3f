import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import {
  gradeAttempt,
  loadKata,
  makeScratchFolder,
  removeScratchFolder,
} from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { requireProof } from "../packs/require-proof.ts";
import { gradeOf } from "../record/grade.ts";
import { isGradedSource } from "../record/graded-file.ts";
import { untilInterrupted } from "../terminal/interrupt.ts";
import { LiveLine } from "../terminal/live-line.ts";
import { type GradeResult, resultOf } from "./best-grades.ts";
import type { Comparison } from "./compare-shares.ts";
import type { Share } from "./read-shares.ts";

/** What a grade of a member's source said here, next to what the member claims. */
export interface Regrade {
  readonly member: string;
  readonly kata: string;
  readonly claimed: number;
  /** Undefined where nothing could be graded. */
  readonly points: number | undefined;
  /** Undefined where both agree. */
  readonly differs: string | undefined;
  /** What was measured here; missing where there was no verdict. */
  readonly result?: GradeResult;
}

/** Points that a second grade may differ by: a budget that was close may fall the other way. */
const NOISE = 0;

/** Grades every shared source again, under full protection and the common seed. */
export async function regradeShares(
  ctx: CliContext,
  { katas }: Comparison,
): Promise<readonly Regrade[]> {
  const dir = makeScratchFolder("regrade");
  const live = new LiveLine(ctx);
  const done: Regrade[] = [];
  try {
    await untilInterrupted(async (signal) => {
      for (const { kata, standings } of katas) {
        for (const [index, { member, grade, place }] of standings.entries()) {
          const { source, attemptHash, points: claimed } = grade;
          if (source === undefined || place === undefined) continue;
          live.show(`Grading ${kata} of ${member} again…`);
          const base = { member, kata, claimed };
          if (!isGradedSource(source, attemptHash)) {
            const differs = "the source is not the one that was graded";
            done.push({ ...base, points: undefined, differs });
            continue;
          }
          const folder = join(dir, `${index}`);
          mkdirSync(folder, { recursive: true });
          const file = join(folder, `${basename(kata)}.ts`);
          writeFileSync(file, source);
          const known = loadKata(ctx, kata);
          await requireProof(ctx, known);
          const report = await gradeAttempt({ kata: known, file, budget: true, signal });
          const { points } = report.score;
          const isSame = Math.abs(points - claimed) <= NOISE;
          const said = report.reason ?? report.verdict;
          const differs = isSame ? undefined : `${points} points here (${said})`;
          // The claim is found by its own hash, which an older version may have taken with CRLF.
          const result = { ...resultOf(gradeOf(report)), attemptHash };
          done.push({
            ...base,
            points,
            differs,
            ...(report.verdict !== "inconclusive" && { result }),
          });
        }
      }
    });
  } finally {
    live.clear();
    removeScratchFolder(dir);
  }
  return done;
}

/** A member's file with what was measured here in place of what it claims. */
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
