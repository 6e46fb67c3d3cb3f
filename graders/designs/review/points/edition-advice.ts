import type { Finding } from "../../rules/check.ts";
import type { WorksheetReport } from "./worksheet-report.ts";

/** How the newest edition would grade a worksheet of an older edition. Advice only: it changes no points. */
export interface EditionAdvice {
  readonly edition: number;
  readonly points: number;
  readonly reached: boolean;
  /** The findings that are new, or that would now prevent a pass. */
  readonly findings: readonly AdvisedFault[];
}

export type AdvisedFault = Finding & { readonly check: string; readonly label: string };

/** Compares two reports on the same sheet. */
export function compareEditions(own: WorksheetReport, newest: WorksheetReport): EditionAdvice {
  // Ignore parameters, so that a known finding does not count as new when only its numbers change.
  const keyOf = ({ check, rule, line, box, isGate, asks }: AdvisedFault): string =>
    [check, rule, line, box, isGate, asks?.attribute].join();
  const known = new Set(faultsIn(own).map(keyOf));
  return {
    edition: newest.edition,
    points: newest.total.points,
    reached: newest.reached,
    findings: faultsIn(newest).filter((fault) => !known.has(keyOf(fault))),
  };
}

function faultsIn({ design }: WorksheetReport): AdvisedFault[] {
  return (design?.checks ?? []).flatMap(({ id, label, faults }) =>
    faults.map((fault) => ({ ...fault, check: id, label })),
  );
}
