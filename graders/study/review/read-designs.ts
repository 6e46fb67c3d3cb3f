import { existsSync, readFileSync } from "node:fs";
import { describeFileError } from "../../files/describe-file-error.ts";
import { readInput } from "../../files/read-input.ts";
import { bareCode } from "../../katas/catalog/python-tokens.ts";
import { readTags } from "../../katas/mistakes/subject-tags.ts";
import type { Context } from "../../model/context.ts";
import type { BudgetResult } from "../../model/grade-report.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Kata } from "../../model/kata.ts";
import { meanCost } from "../../katas/grading/grade/add-costs.ts";
import { decodeLossy } from "../../model/decode-text.ts";
import { type Language, languageOf } from "../../model/language.ts";
import { type Grade, isFullGrade } from "../../records/history/grade.ts";
import { isGradedSource } from "../../records/history/graded-file.ts";
import { readBudgets } from "../../records/history/last-report.ts";
import { timeRatio } from "../../records/history/time-ratio.ts";
import { locateAttempt } from "../../records/attempts/locate-attempt.ts";
import { findWorkspace } from "../../records/workspace.ts";

/** One implementation of the kata, with its known costs. */
export interface Design {
  /** `yours`, `reference`, or the name of an alternative. */
  readonly name: string;
  /** How it differs; undefined for `yours`. */
  readonly what: string | undefined;
  readonly file: string;
  /** Lines that are neither blank nor comment. */
  readonly lines: number;
  /** Mean time ratio to the reference; undefined if it was not measured. */
  readonly ratio: number | undefined;
  /** Bytes retained per element; undefined if they were not measured. */
  readonly bytes: number | undefined;
  /** For a service kata: dollars per million requests. */
  readonly cost: number | undefined;
}

export interface Designs {
  /** Yours first, if its file exists, then the reference, then the alternatives. */
  readonly designs: readonly Design[];
  /** The last full grade with budgets. */
  readonly grade: Grade | undefined;
  readonly budgets: readonly BudgetResult[];
  /** Whether your file is unchanged since that grade. */
  readonly isGradedFile: boolean;
}

/**
 * Lists the attempt alongside our designs. Measurements come from the last full grade; nothing is
 * run.
 */
export async function readDesigns(
  ctx: Context,
  kata: Kata,
  grades: readonly Grade[],
): Promise<Designs> {
  const language = languageOf(kata.paths.reference);
  const grade = grades
    .filter((each) => languageOf(each.file) === language)
    .findLast((each) => isFullGrade(each) && (each.budgets.length > 0 || each.cost !== undefined));
  const budgets = grade === undefined ? [] : readBudgets(findWorkspace(ctx.cwd), grade);
  const memory = budgets.find(({ kind }) => kind === "memory");
  const file = await findAttemptFile(ctx, kata.slug);
  const source = file === undefined ? "" : readAttempt(kata.slug, file);
  const yours = file === undefined ? [] : [{ name: "yours", what: undefined, file }];
  const measured = {
    yours: { ratio: grade && timeRatio(grade), bytes: memory?.bytes },
    reference: { ratio: 1, bytes: memory?.referenceBytes },
  };
  // The alternatives are written in TypeScript.
  const alternatives = language === "typescript" ? kata.alternatives : [];
  const designs = [
    ...yours.map((entry) => ({ ...entry, ...measured.yours })),
    { name: "reference", what: "our solution", file: kata.paths.reference, ...measured.reference },
    ...alternatives.map(({ name, file: path }) => {
      const what = readTags(readFileSync(path, "utf8")).design;
      return { name, what, file: path, ratio: undefined, bytes: undefined };
    }),
  ];
  return {
    designs: designs.map((entry) => ({
      ...entry,
      cost: entry.name === "yours" ? grade?.cost : costOf(kata, entry.name),
      lines: countLines(decodeLossy(readFileSync(entry.file)), languageOf(entry.file)),
    })),
    grade,
    budgets,
    isGradedFile: grade !== undefined && isGradedSource(source, grade.attemptHash),
  };
}

/** A cost counts the calls to the stores, so it does not depend on the language. */
function costOf({ manifest }: Kata, design: string): number | undefined {
  const costs = manifest.actCosts?.designs[design];
  return costs && meanCost(Object.values(costs));
}

function readAttempt(slug: string, file: string): Buffer {
  try {
    return readInput(file, MAX_BYTES.attempt);
  } catch (error) {
    throw new KataError("attempt-unreadable", { slug, file, why: describeFileError(error) }, error);
  }
}

async function findAttemptFile(ctx: Context, slug: string): Promise<string | undefined> {
  try {
    const { file } = await locateAttempt(ctx, slug, undefined, "review");
    return existsSync(file) ? file : undefined;
  } catch (error) {
    if (error instanceof KataError) return undefined;
    throw error;
  }
}

/** Counts the lines of a file, excluding blank and comment-only lines. */
export function countLines(source: string, language: Language = "typescript"): number {
  if (language === "python")
    return bareCode(source)
      .split("\n")
      .filter((line) => line.trim() !== "").length;
  let isInComment = false;
  let count = 0;
  for (const line of source.split(/\r?\n/)) {
    let rest = line.trim();
    if (isInComment) {
      const end = rest.indexOf("*/");
      if (end < 0) continue;
      isInComment = false;
      rest = rest.slice(end + 2).trim();
    }
    while (rest.startsWith("/*")) {
      const end = rest.indexOf("*/", 2);
      isInComment = end < 0;
      rest = end < 0 ? "" : rest.slice(end + 2).trim();
    }
    if (rest !== "" && !rest.startsWith("//")) count += 1;
  }
  return count;
}
