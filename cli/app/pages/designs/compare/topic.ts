import type { Diagnostic, Pair } from "../../../../../graders/designs/index.ts";

/** How the user's design stands on one topic. */
export type Standing = "weaker" | "stronger" | "different" | "open" | "same";

/** One design's part of a topic. */
export interface Account {
  readonly lines: readonly string[];
  readonly faults?: readonly Diagnostic[];
}

/** One thing that is compared, in words. The user's design comes first in a pair. */
export interface Topic {
  readonly title: string;
  readonly standing: Standing;
  /** What to make of it. */
  readonly summary?: string | undefined;
  readonly accounts: Pair<Account>;
  /** The request that shows it on the boards. */
  readonly request?: string | undefined;
}

/** A fault of the user's design is worth fixing even if the other has one too. */
export function standingByFaults([yours, theirs]: Pair<readonly unknown[]>): Standing | undefined {
  if (yours.length > 0) return "weaker";
  return theirs.length > 0 ? "stronger" : undefined;
}
