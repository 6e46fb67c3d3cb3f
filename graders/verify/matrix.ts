import { BUDGET } from "../mistakes/read-mistakes.ts";
import type { BudgetResult } from "../model/grade-report.ts";
import type { Failure } from "../model/outcome.ts";
import type { SubjectRun } from "../run/run-spec.ts";

/** How one property or budget catches one wrong answer. */
export interface Kill {
  /** A property's id, or `budget:<id>`. */
  readonly killer: string;
  /** The run that broke it at the common seed. Undefined for a budget. */
  readonly run?: number;
  /**
   * At how many of the author's seeds a random property breaks it, of how many. Undefined for tables
   * and budgets, which no seed changes.
   */
  readonly seeds?: { readonly broken: number; readonly of: number };
  readonly failure?: Failure;
}

/** Wrong answer to what was seen to catch it. */
export type Matrix = Readonly<Record<string, readonly Kill[]>>;

/** A killer must catch its wrong answer at this share of the author's seeds. */
const LEAST_SHARE = 0.9;

export function isReliable({ seeds }: Kill): boolean {
  return seeds === undefined || seeds.broken >= seeds.of * LEAST_SHARE;
}

/** Properties that a run did not hold; a crash or a hang counts for the property it happened in. */
export function killsOf(run: SubjectRun | undefined): Kill[] {
  if (run === undefined) return [];
  const kills = run.records
    .filter(({ outcome }) => outcome !== "held")
    .map(({ id, runs, failure }) => ({ killer: id, run: runs, ...(failure && { failure }) }));
  const { end } = run;
  if (end.kind !== "stopped" || end.property === undefined) return kills;
  return [...kills, { killer: end.property }];
}

export function budgetKills(results: readonly BudgetResult[] = []): Kill[] {
  const over = results.filter(({ outcome }) => outcome === "over");
  return over.map(({ id }) => ({ killer: `${BUDGET}${id}` }));
}
