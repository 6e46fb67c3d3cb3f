import { creditOf } from "../../rules/check.ts";
import type { AdvisedFinding, DesignVerdict } from "./design-verdict.ts";

/** The findings, questions and unreadable lines that a verdict has, and that another verdict on the same sheet lacks. */
export function addedFindings(verdict: DesignVerdict, before: DesignVerdict): AdvisedFinding[] {
  // Ignore parameters, so that a known finding does not count as new when only its numbers change.
  const keyOf = ({ check, rule, line, box, isGate, asks }: AdvisedFinding): string =>
    [check, rule, line, box, isGate, asks?.attribute].join();
  const known = new Set(findingsIn(before).map(keyOf));
  return findingsIn(verdict).filter((finding) => !known.has(keyOf(finding)));
}

/** Whether a verdict adds a finding to another verdict on the same sheet, or earns less anywhere. */
export function isWorse(verdict: DesignVerdict, before: DesignVerdict): boolean {
  const earnsLess = verdict.checks.some((check) =>
    before.checks.some((it) => it.id === check.id && creditOf(check) < creditOf(it)),
  );
  return (
    earnsLess ||
    verdict.credit < before.credit ||
    verdict.requests.asked < before.requests.asked ||
    addedFindings(verdict, before).length > 0
  );
}

function findingsIn({ problems, checks }: DesignVerdict): AdvisedFinding[] {
  const findings: AdvisedFinding[] = [];
  for (const problem of problems)
    findings.push({ ...problem, isGate: true, check: "reading", label: "Unreadable lines" });
  for (const { id, label, faults } of checks)
    for (const finding of faults) findings.push({ ...finding, check: id, label });
  return findings;
}
