import { readFileSync } from "node:fs";
import { lineOf, type Finding } from "../../model/finding.ts";
import type { Kata } from "../../model/kata.ts";

/** A finding that kata.json waives. */
export interface Waived {
  readonly finding: Finding;
  readonly reason: string;
}

/**
 * Separates waived findings and drops exempt ones. If every check has run, an unused waiver is a
 * finding.
 */
export function applyWaivers(
  { manifest, paths }: Kata,
  found: readonly Finding[],
  { isComplete }: { readonly isComplete: boolean },
): { findings: Finding[]; waived: Waived[] } {
  const findings: Finding[] = [];
  const waived: Waived[] = [];
  const used = new Set<number>();
  for (const { isExempt, ...finding } of found) {
    const index = manifest.waivers.findIndex(
      ({ check, about }) =>
        check === finding.check && (about === undefined || about === finding.about),
    );
    const waiver = manifest.waivers[index];
    if (waiver !== undefined) {
      used.add(index);
      waived.push({ finding, reason: waiver.reason });
    } else if (isExempt !== true) findings.push(finding);
  }
  manifest.waivers.forEach(({ check, about, reason }, index) => {
    if (used.has(index) || !isComplete) return;
    const what = about === undefined ? check : `${check} (${about})`;
    findings.push({
      check: "waivers",
      file: paths.manifest,
      line: lineOf(readFileSync(paths.manifest, "utf8"), reason),
      message: `the waiver of ${what} matches no finding`,
      fix: "Remove it.",
    });
  });
  return { findings, waived };
}
