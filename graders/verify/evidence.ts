import type { Wrong } from "../mistakes/with-wrongs.ts";
import type { Finding } from "../model/finding.ts";
import type { BudgetResult } from "../model/grade-report.ts";
import type { Kata } from "../model/kata.ts";
import type { DeclaredProperty } from "../model/outcome.ts";
import type { Subject } from "../model/subject.ts";
import type { SubjectRun } from "../run/run-spec.ts";
import type { JobQueue } from "./job-queue.ts";
import type { Matrix } from "./matrix.ts";
import type { StockResult } from "./stock/try-stock-mistakes.ts";

/** How much of a kata is checked. */
export type Depth =
  /** Every subject once, at the common seed. */
  | "quick"
  /** The proof: also other seeds, and budgets. */
  | "full"
  /** Also which other properties catch each wrong answer, with shrunk counterexamples. */
  | "matrix";

/** A kata while its mistakes exist as modules. */
export interface KataWithWrongs extends Kata {
  readonly wrongs: readonly Wrong[];
}

/** What the steps that gather evidence work with. */
export interface Trial {
  readonly kata: KataWithWrongs;
  readonly depth: Depth;
  readonly signal: AbortSignal;
  /** Runs work that occupies a core. */
  readonly job: JobQueue["run"];
  /** What is being done, in a few words. */
  readonly onStep: (step: string) => void;
}

/** Everything that was found out about a kata by running it. The checks only look at it. */
export interface Evidence {
  readonly kata: KataWithWrongs;
  readonly depth: Depth;
  readonly declared: readonly DeclaredProperty[];
  /** Each subject at the common seed. */
  readonly first: ReadonlyMap<string, SubjectRun>;
  /** The same once more. */
  readonly second: ReadonlyMap<string, SubjectRun>;
  /** Correct subjects at further seeds. */
  readonly seeds: readonly SeededRun[];
  readonly matrix: Matrix;
  /** By subject: the correct ones, and the wrong answers that a budget must catch. */
  readonly budgets: Readonly<Record<string, readonly BudgetResult[]>>;
  /** The reference with a cost planted over every limit. */
  readonly planted: readonly BudgetResult[];
  readonly stock: readonly StockResult[];
  /** What importing the spec takes. */
  readonly importMs: number;
  /** The kata at the base commit; undefined outside a repository or for a new kata. */
  readonly base: BaseVersion | undefined;
}

/** What a kata was before the work at hand. */
export interface BaseVersion {
  readonly spec: string;
  readonly isStable: boolean;
}

export interface SeededRun {
  readonly subject: Subject;
  readonly seed: number;
  readonly run: SubjectRun | undefined;
}

/** A check of what was found out. */
export interface EvidenceCheck {
  readonly id: string;
  find(evidence: Evidence): Finding[];
}

/** A check of what can be seen without running anything. */
export interface FileCheck {
  readonly id: string;
  find(kata: Kata, root: string): Finding[];
}

/** Reference, stub, wrong answers and alternatives. */
export function allSubjects({ reference, stub, wrongs, alternatives }: KataWithWrongs): Subject[] {
  return [reference, stub, ...wrongs, ...alternatives];
}

export function correctSubjects({ reference, alternatives }: Kata): Subject[] {
  return [reference, ...alternatives];
}

/** Wrong answers that others are edits of: they must hold every property, as right answers do. */
export function costlyBases({ wrongs }: KataWithWrongs): Wrong[] {
  return wrongs.filter(({ name }) => wrongs.some(({ edit }) => edit?.base === `${name}.ts`));
}
