/** Content that was lost (an error), or that was misplaced but still read (a warning). */
export interface WorksheetProblem {
  readonly line: number;
  readonly severity: "error" | "warning";
  readonly message: string;
}

export type Report = (line: number, message: string, severity?: "error" | "warning") => void;
