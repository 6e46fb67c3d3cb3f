/** One version of a spec, and the reference that attempts were timed against. */
export interface SpecVersion {
  readonly specHash: string;
  /** The hash of the reference's code; undefined if it is no longer known. */
  readonly reference: string | undefined;
}
