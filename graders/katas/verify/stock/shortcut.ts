import type { Program } from "../../grading/run/static/syntax.ts";
import type { Insertion } from "./reference-source.ts";

/** Something that a candidate skips in an interview, or adds out of habit. It may cost polish, but never the idea. */
export interface Shortcut {
  readonly id: string;
  /** Completes "the reference …". */
  readonly does: string;
  readonly fix: string;
  /** Older katas are not tried with it. Defaults to 1. */
  readonly sinceJudgeVersion?: number;
  /** Helper code that the insertions call. */
  readonly prelude: string;
  /** Empty if the reference has no place for it. */
  readonly plant: (program: Program) => Insertion[];
}
