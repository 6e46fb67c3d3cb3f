import type { Finding } from "../../rules/check.ts";
import type { WorksheetReport } from "./worksheet-report.ts";

/** How the newest edition would grade a worksheet of an older edition. Advice only: it changes no points. */
export interface EditionAdvice {
  readonly edition: number;
  readonly points: number;
  readonly reached: boolean;
  /** The findings that are new, or that would now prevent a pass. */
  readonly findings: readonly AdvisedFinding[];
}

export type AdvisedFinding = Finding & { readonly check: string; readonly label: string };

/** Compares two reports on the same sheet. */
export function compareEditions(own: WorksheetReport, newest: WorksheetReport): EditionAdvice {
  // Ignore parameters, so that a known finding does not count as new when only its numbers change.
  const keyOf = ({ check, rule, line, box, isGate, asks }: AdvisedFinding): string =>
    [check, rule, line, box, isGate, asks?.attribute].join();
  const known = new Set(findingsIn(own).map(keyOf));
  return {
    edition: newest.edition,
    points: newest.total.points,
    reached: newest.reached,
    findings: findingsIn(newest).filter((finding) => !known.has(keyOf(finding))),
  };
}

function findingsIn({ design }: WorksheetReport): AdvisedFinding[] {
  return (design?.checks ?? []).flatMap(({ id, label, faults }) =>
    faults.map((finding) => ({ ...finding, check: id, label })),
  );
}
