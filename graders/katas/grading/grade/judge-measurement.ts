import type { DeclaredBudget } from "../../../model/bench.ts";
import type { BudgetResult } from "../../../model/grade-report.ts";
import { KataError } from "../../../model/kata-error.ts";
import type { Kata } from "../../../model/kata.ts";
import { judgeCount } from "../judge/judge-count.ts";
import { judgeGrowth } from "../judge/judge-growth.ts";
import { judgeMemory } from "../judge/judge-memory.ts";
import { judgeRatio } from "../judge/judge-ratio.ts";
import type { BudgetMeasurement } from "../run/bench-log.ts";

/** A result for each budget that one bench worker declared. @throws KataError `content-broken`, `too-busy` */
export function judgeMeasurement(
  { slug }: Kata,
  measures: "time" | "memory",
  measurement: BudgetMeasurement,
): BudgetResult[] {
  const { declared, measured, failed, broken, process } = measurement;
  if (declared.length === 0 && process.doubt !== undefined) throw new KataError("too-busy");
  if (declared.length === 0 && process.reason !== "aborted") {
    const why = `its bench declares nothing${broken === undefined ? "" : ` (${broken})`}`;
    throw new KataError("content-broken", { slug, why });
  }
  const results = declared.map((budget): BudgetResult => {
    const { id, kind, what, rule } = budget;
    if (measurement.unmeasurable?.has(id) === true)
      return { id, kind, what, rule, limit: limitOf(budget), outcome: "not-measured" };
    const found = measured.get(id);
    if (budget.kind === "time" && found?.t === "measured") return judgeRatio(budget, found.ratios);
    if (budget.kind === "growth" && found?.t === "grown") return judgeGrowth(budget, found.points);
    if (budget.kind === "count" && found?.t === "counted") return judgeCount(budget, found);
    if (budget.kind === "memory" && found?.t === "weighed")
      return judgeMemory({ ...budget, maxBytes: found.maxBytes ?? budget.maxBytes }, found);
    if (kind === "memory" && measures === "time") {
      const why = "skipped, because another budget is over its limit";
      return { id, kind, what, rule, limit: limitOf(budget), outcome: "not-run", why };
    }
    const why = failed.get(id) ?? broken ?? "the bench ended before it";
    const outcome = process.doubt !== undefined && why === broken ? "inconclusive" : "not-run";
    const { reason } = process;
    const isStopped =
      outcome === "not-run" && why === broken && reason !== "exited" && reason !== "aborted";
    return {
      id,
      kind,
      what,
      rule,
      limit: limitOf(budget),
      outcome,
      why,
      ...(isStopped && { stoppedBy: reason }),
    };
  });
  return results.map((it) =>
    measurement.prints === true && isTooSlow(it) ? { ...it, prints: true } : it,
  );
}

function isTooSlow({ kind, outcome, stoppedBy }: BudgetResult): boolean {
  return (
    stoppedBy === "timed-out" || (outcome === "over" && (kind === "time" || kind === "growth"))
  );
}

function limitOf(budget: DeclaredBudget): number {
  switch (budget.kind) {
    case "time":
    case "count":
      return budget.maxRatio;
    case "growth":
      return budget.maxExcess;
    case "memory":
      return budget.maxBytes;
  }
}
