import type { BudgetResult } from "../model/grade-report.ts";

/** A fault of a kata: where it is, what is wrong, what to do. */
export interface Finding {
  readonly check: string;
  readonly file: string;
  readonly line: number;
  readonly message: string;
  /** What to do about it. */
  readonly fix: string;
  /** The property, budget or subject it is about, for a waiver. */
  readonly about?: string;
  /** Set when it rests on the clock: whether repeated measurements agreed. */
  readonly timing?: "clear" | "unclear";
}

/** How far the result of a budget, one of `all` of its subject, rests on the clock. */
export function timingOf(
  { kind, outcome }: BudgetResult,
  all: readonly BudgetResult[],
): Pick<Finding, "timing"> {
  if (outcome === "inconclusive") return { timing: "unclear" };
  if (kind === "time" || kind === "growth") return { timing: "clear" };
  // Memory is not weighed after another budget was over its limit.
  const cause = outcome === "not-run" ? all.find((other) => other.outcome === "over") : undefined;
  return cause === undefined ? {} : timingOf(cause, all);
}

/** Line of the first match in a text, from 1; 1 when there is none. */
export function lineOf(text: string, needle: string): number {
  const index = text.indexOf(needle);
  return index < 0 ? 1 : text.slice(0, index).split("\n").length;
}
