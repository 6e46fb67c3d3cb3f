/** A fault before its place is known. */
export interface Fault {
  readonly check: string;
  /** Stands in the definition where the fault is; its first line is shown. */
  readonly near: string;
  readonly message: string;
  readonly fix: string;
}
