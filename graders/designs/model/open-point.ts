import type { Diagnostic } from "../text/diagnostic.ts";

/** Something that the user must state before a scenario can run, or before its failure is certain. */
export type OpenPoint = Diagnostic & {
  readonly line: number | undefined;
  /** The values that the user can pick, as they are written into the worksheet. */
  readonly answers?: readonly string[];
};

/** What the scenarios of one challenge have shown about a design. */
export type ScenarioResult = { readonly challenge: string } & (
  | { readonly state: "open"; readonly points: readonly OpenPoint[] }
  | {
      readonly state: "failed";
      readonly failure: { readonly story: string; readonly expected: string; readonly got: string };
      readonly line: number | undefined;
    }
  | {
      readonly state: "passed";
      readonly scenarios: number;
      readonly interleavings: number;
      /** The boxes of the jobs that change the same data, and that kata could not run. */
      readonly jobsLeftOut: readonly string[];
    }
) & {
    /** The lines whose statements are complete, so that a run decides about them. */
    readonly statedLines: readonly number[];
  };
