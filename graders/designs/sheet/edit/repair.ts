/** A suggested edit that fixes a finding. */
export interface Repair {
  readonly label: string;
  /** Why it works. */
  readonly reason: string;
  /** For a resize: the calculation that leads from the load to the new size. */
  readonly arithmetic?: readonly (readonly [topic: string, text: string])[];
  /** The whole worksheet after the repair, which changes one line. */
  readonly text: string;
}
