import { cpSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { readTextFile } from "../../../files/read-text-file.ts";
import { modulesIn } from "../../catalog/paths.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../files/scratch-folder.ts";
import { applyHunks, changesBetween, linesOf, makeHunks } from "../../mistakes/edit.ts";
import type { GradeReport } from "../../../model/grade-report.ts";
import { KataError } from "../../../model/kata-error.ts";
import type { Kata } from "../../../model/kata.ts";
import { gradeAttempt } from "../../grading/grade/grade-attempt.ts";
import type { Planted } from "./plant-mistakes.ts";

export interface RepairResult {
  readonly mistakes: readonly {
    readonly id: string;
    readonly bug: string;
    readonly isGone: boolean;
    /** Our fix, as the lines of a diff. */
    readonly fix: readonly string[];
  }[];
  /** Properties that fail, and that no remaining mistake explains. */
  readonly broken: readonly string[];
  readonly linesChanged: number;
  /** The lines that our fixes change. */
  readonly linesNeeded: number;
  /** The percentage of mistakes that are fixed, halved if anything else broke. */
  readonly points: number;
}

/**
 * Determines which planted mistakes are gone from a file, however they were fixed.
 * @param report the file's grade
 */
export async function judgeRepair(
  kata: Kata,
  planted: Planted,
  report: GradeReport,
  signal: AbortSignal,
): Promise<RepairResult> {
  const { file } = report.subject;
  const text = readTextFile(file);
  const failing = failingIn(report, planted);
  const mistakes = [];
  for (const mistake of planted.mistakes) {
    const { id, bug, breaks, fixed } = mistake;
    const fix = makeHunks(planted.source, fixed);
    const isReverted = fits(text, makeHunks(fixed, planted.source)) && !fits(text, fix);
    const holds = (it: readonly string[]): boolean =>
      !breaks.some((property) => it.includes(property));
    // Mistakes can break the same properties, so each is judged with our fixes applied to the
    // others.
    const alone = (): Promise<GradeReport> =>
      gradeText(kata, file, withOthersFixed(text, planted, mistake), signal);
    const isGone =
      report.verdict !== "ungradable" &&
      (holds(failing) || isReverted || holds(failingIn(await alone(), planted)));
    mistakes.push({
      id,
      bug,
      isGone,
      fix: fix.flat(),
      breaks,
      lines: linesChanged(planted.source, fixed),
    });
  }
  const left = mistakes.filter(({ isGone }) => !isGone);
  const broken = failing.filter((id) => !left.some(({ breaks }) => breaks.includes(id)));
  const share = 1 - left.length / mistakes.length;
  return {
    mistakes: mistakes.map(({ id, bug, isGone, fix }) => ({ id, bug, isGone, fix })),
    broken,
    linesChanged: linesChanged(planted.source, text),
    linesNeeded: mistakes.reduce((sum, { lines }) => sum + lines, 0),
    points: Math.round(100 * share * (broken.length > 0 ? 0.5 : 1)),
  };
}

/**
 * The IDs of the failing properties. Ungradable code counts as fixing nothing.
 * @throws KataError `too-busy`
 */
function failingIn({ properties, verdict }: GradeReport, { mistakes }: Planted): string[] {
  if (verdict === "inconclusive") throw new KataError("too-busy");
  if (verdict === "ungradable") return [...new Set(mistakes.flatMap(({ breaks }) => breaks))];
  return properties.filter(({ outcome }) => outcome !== "held").map(({ id }) => id);
}

function fits(text: string, hunks: ReturnType<typeof makeHunks>): boolean {
  return typeof applyHunks(text, hunks) === "string";
}

function withOthersFixed(
  text: string,
  { source, mistakes }: Planted,
  kept: Planted["mistakes"][number],
): string {
  return mistakes.reduce((current, other) => {
    const fixed = other === kept ? current : applyHunks(current, makeHunks(source, other.fixed));
    return typeof fixed === "string" ? fixed : current;
  }, text);
}

/** Grades a text in place of a file, among copies of the modules next to it. */
async function gradeText(
  kata: Kata,
  original: string,
  text: string,
  signal: AbortSignal,
): Promise<GradeReport> {
  const dir = makeScratchFolder("repair");
  try {
    for (const module of modulesIn(dirname(original)))
      cpSync(module, join(dir, basename(module)), { dereference: true });
    const file = join(dir, basename(original));
    writeFileSync(file, text);
    return await gradeAttempt({ kata, file, budget: false, signal });
  } finally {
    removeScratchFolder(dir);
  }
}

/** How many lines differ. A replaced line counts once. */
function linesChanged(before: string, after: string): number {
  return changesBetween(linesOf(before), linesOf(after)).reduce(
    (sum, { from, to, added }) => sum + Math.max(to - from, added.length),
    0,
  );
}
