import type { PropertyRecord } from "../model/outcome.ts";

/** The result of a trial. */
export type Judged = Pick<
  PropertyRecord,
  | "outcome"
  | "runs"
  | "shrinks"
  | "path"
  | "cutShort"
  | "unfinishedCase"
  | "replaysUnshrunk"
  | "failure"
  | "act"
>;

/** How one property is run on one subject. */
export interface Trial {
  readonly seed: number;
  readonly runs: number;
  readonly limitMs: number;
  /** In a replay, the path of the single input to run. */
  readonly only: string | undefined;
  readonly shrinks: boolean;
  readonly briefly: boolean;
  readonly unaided: boolean;
  /** A table goes on after a failure, to list every case that fails. */
  readonly listsAll: boolean;
  readonly isDebugged: boolean;
  readonly onRun: (path: string) => void;
  readonly onInput: (text: string) => void;
  readonly onShrinking: () => void;
}
