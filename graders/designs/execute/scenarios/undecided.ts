import type { Diagnostic } from "../../text/diagnostic.ts";

/** Thrown where a run reaches something that the design does not decide. It makes the test Open. */
export class Undecided extends Error {
  readonly diagnostic: Diagnostic;
  /** Absent for the line that is running. */
  readonly line: number | undefined;

  constructor(diagnostic: Diagnostic, line?: number) {
    super(diagnostic.rule);
    this.name = "Undecided";
    this.diagnostic = diagnostic;
    this.line = line;
  }
}
