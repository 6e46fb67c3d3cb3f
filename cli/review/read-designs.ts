import { existsSync, readFileSync } from "node:fs";
import {
  KataError,
  type BudgetResult,
  readTags,
  type Kata,
  MAX_BYTES,
  readInput,
} from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { type Grade, isWhole } from "../record/grade.ts";
import { isGradedSource } from "../record/graded-file.ts";
import { readBudgets } from "../record/last-report.ts";
import { timeRatio } from "../record/time-ratio.ts";
import { locateAttempt } from "../workspace/locate-attempt.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { writeProblem } from "../workspace/write-problem.ts";
import { countLines } from "./count-lines.ts";

/** One way to write the kata, as far as its cost is known. */
export interface Design {
  /** `yours`, `reference`, or an alternative's own name. */
  readonly name: string;
  /** How it differs; undefined for `yours`. */
  readonly what: string | undefined;
  readonly file: string;
  /** Lines that are neither blank nor comment. */
  readonly lines: number;
  /** Mean time ratio to the reference; undefined where it was not measured. */
  readonly ratio: number | undefined;
  /** Retained by one element; undefined where it was not measured. */
  readonly bytes: number | undefined;
}

export interface Designs {
  /** Yours first, when its file is there, then the reference, then the alternatives. */
  readonly designs: readonly Design[];
  /** The last whole grade with budgets. */
  readonly grade: Grade | undefined;
  readonly budgets: readonly BudgetResult[];
  /** Whether your file is still the one of that grade. */
  readonly isGradedFile: boolean;
}

/** Sets the attempt beside our designs. Measures nothing: figures are those of the last whole grade. */
export async function readDesigns(
  ctx: CliContext,
  kata: Kata,
  grades: readonly Grade[],
): Promise<Designs> {
  const grade = grades.findLast((each) => isWhole(each) && each.budgets.length > 0);
  const budgets = grade === undefined ? [] : readBudgets(findWorkspace(ctx.cwd), grade);
  const memory = budgets.find(({ kind }) => kind === "memory");
  const file = await ownFile(ctx, kata.slug);
  const source = file === undefined ? "" : readAttempt(kata.slug, file);
  const yours = file === undefined ? [] : [{ name: "yours", what: undefined, file }];
  const measured = {
    yours: { ratio: grade && timeRatio(grade), bytes: memory?.bytes },
    reference: { ratio: 1, bytes: memory?.referenceBytes },
  };
  const places = [
    ...yours.map((one) => ({ ...one, ...measured.yours })),
    { name: "reference", what: "our solution", file: kata.reference.file, ...measured.reference },
    ...kata.alternatives.map(({ name, file: place }) => {
      const { design } = readTags(readFileSync(place, "utf8"));
      return { name, what: design, file: place, ratio: undefined, bytes: undefined };
    }),
  ];
  return {
    designs: places.map((one) => ({ ...one, lines: countLines(readFileSync(one.file, "utf8")) })),
    grade,
    budgets,
    isGradedFile: grade !== undefined && isGradedSource(source, grade.attemptHash),
  };
}

function readAttempt(slug: string, file: string): Buffer {
  try {
    return readInput(file, MAX_BYTES.attempt);
  } catch (error) {
    throw new KataError("attempt-unreadable", { slug, file, why: writeProblem(error) }, error);
  }
}

async function ownFile(ctx: CliContext, slug: string): Promise<string | undefined> {
  try {
    const { file } = await locateAttempt(ctx, slug, undefined, "review");
    return existsSync(file) ? file : undefined;
  } catch (error) {
    if (error instanceof KataError) return undefined;
    throw error;
  }
}
