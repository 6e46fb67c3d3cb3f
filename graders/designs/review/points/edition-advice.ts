import type { Finding } from "../../rules/check.ts";
import type { WorksheetReport } from "./worksheet-report.ts";

/** What the newest edition would say about a sheet of an older one. It costs nothing. */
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
  // Figures are left out, because a changed capacity changes them in a finding that the user already has.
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
