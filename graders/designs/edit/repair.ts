/** A change that settles a finding. */
export interface Repair {
  readonly label: string;
  /** The whole sheet afterward. It differs in one line. */
  readonly text: string;
}
