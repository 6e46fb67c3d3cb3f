/** A change that settles a finding. */
export interface Repair {
  readonly label: string;
  /** Why it works. */
  readonly reason: string;
  /** For a size: how it follows from the load. */
  readonly arithmetic?: readonly (readonly [topic: string, text: string])[];
  /** The whole sheet afterward. It differs in one line. */
  readonly text: string;
}
