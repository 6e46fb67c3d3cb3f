import type { Finding } from "../model/finding.ts";
import type { BudgetResult } from "../model/grade-report.ts";
import { coreShare } from "../run/core-share.ts";

/** Whether other programs take time from this one. Ask when no job of ours is running. */
export function isMachineBusy(): boolean {
  return coreShare() < 1;
}

/** Noise is never a finding: an unclear timing is "not measured", and so is any on a busy machine. */
export function setNoiseAside(
  found: readonly Finding[],
  isBusy: boolean,
): { findings: Finding[]; notMeasured: Finding[] } {
  const isNoise = ({ timing }: Finding): boolean =>
    timing === "unclear" || (timing === "clear" && isBusy);
  const fix = "Verify again when the machine is idle.";
  return {
    findings: found.filter((finding) => !isNoise(finding)),
    notMeasured: found.filter(isNoise).map((finding) => ({ ...finding, fix })),
  };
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
