/** The same job, done by the reference and by a package with a different interface. */
export interface Contest<Subject> {
  readonly id: string;
  readonly what: string;
  /** Returns the function to time, which may be async. */
  readonly reference: (subject: Subject) => () => unknown;
  readonly peer: () => () => unknown;
}
