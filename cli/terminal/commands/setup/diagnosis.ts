/**
 * The result of one check: `bad` makes grading impossible, and `warning` makes it less reliable.
 */
export interface Diagnosis {
  readonly id: string;
  readonly state: "good" | "warning" | "bad";
  readonly text: string;
}
