import type {
  BudgetResult,
  PropertyResult,
  Reason,
  Verdict,
} from "../../content/model/grade-report.ts";
import { plural } from "../../content/model/plural.ts";

/** Why the attempt's process ended early. */
export interface Stop {
  readonly reason: "timed-out" | "memory-limit" | "output-limit" | "crashed" | "tampered";
  readonly detail: string;
}

export interface Judgment {
  readonly verdict: Verdict;
  readonly reason?: Reason;
  readonly detail?: string;
}

/** The verdict on a gradable attempt. An early stop takes precedence over everything else. */
export function judgeVerdict(
  properties: readonly PropertyResult[],
  budgets: readonly BudgetResult[],
  stop: Stop | undefined,
): Judgment {
  if (stop !== undefined) return { verdict: "failed", reason: stop.reason, detail: stop.detail };
  const of = (...outcomes: readonly string[]): PropertyResult[] =>
    properties.filter(({ outcome }) => outcomes.includes(outcome));
  const broken = of("violated", "errored");
  if (broken.length > 0) {
    return { verdict: "failed", reason: "rejected", detail: `${countOf(broken)} failed.` };
  }
  const slow = of("too-slow");
  if (slow.length > 0) {
    return { verdict: "failed", reason: "too-slow", detail: `${countOf(slow)} took too long.` };
  }
  const missing = properties.filter(({ outcome }) => outcome !== "held");
  if (missing.length > 0 || properties.length === 0) {
    const detail = `${countOf(missing)} ended without a result.`;
    return { verdict: "failed", reason: "crashed", detail };
  }
  const over = budgets.filter(({ outcome }) => outcome === "over");
  if (over.length > 0) {
    const detail = `Every property holds, but ${over.map(({ id }) => id).join(", ")} is over its limit.`;
    return { verdict: "failed", reason: "over-budget", detail };
  }
  const stopped = budgets.find(({ outcome }) => outcome === "not-run");
  if (stopped !== undefined) {
    const detail = `Every property holds, but ${stopped.id} could not be measured: ${stopped.why}.`;
    return { verdict: "failed", reason: "crashed", detail };
  }
  if (budgets.some(({ outcome }) => outcome === "inconclusive")) {
    const detail =
      "Every property holds; the machine was too busy for a verdict on the budgets. " +
      "Close programs and grade again.";
    return { verdict: "inconclusive", reason: "noisy", detail };
  }
  return { verdict: "passed" };
}

function countOf(properties: readonly PropertyResult[]): string {
  return `${properties.length} ${plural(properties.length, "property", "properties")}`;
}
