import { BUDGET } from "../mistakes/read-mistakes.ts";
import type { BudgetResult } from "../../model/grade-report.ts";
import type { Failure } from "../../model/outcome.ts";
import type { SubjectRun } from "../grading/run/run-spec.ts";

/** How one property or budget catches one wrong answer. */
export interface Kill {
  /** A property's id, or `budget:<id>`. */
  readonly killer: string;
  /** The run that caught it with the common seed. Undefined for a budget. */
  readonly run?: number;
  /**
   * On how many of the author's seeds a random property catches it. Undefined for tables, fixed
   * inputs and budgets, which do not depend on the seed.
   */
  readonly seeds?: { readonly broken: number; readonly of: number };
  readonly failure?: Failure;
}

/** Maps each wrong answer to whatever caught it. */
export type Matrix = Readonly<Record<string, readonly Kill[]>>;

/** Whether a killer catches its wrong answer on each of the author's seeds. */
export function isReliable({ seeds }: Kill): boolean {
  return seeds === undefined || seeds.broken === seeds.of;
}

/** The properties that failed in a run. A crash or hang counts for the property that was running. */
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
