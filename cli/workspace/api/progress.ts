import type { KataHistory } from "../../../graders/records/index.ts";
import type { Progress, Readiness } from "../../../graders/study/index.ts";
import type { Operation } from "./operation.ts";

interface OfSystem {
  readonly system: string;
}

export interface ProgressApi {
  readonly overview: Operation<void, Progress>;
  /** With the question of each card among the evidence. */
  readonly skills: Operation<void, Readiness>;
  /** The user begins to write on a blank worksheet. */
  readonly recordBlankSheet: Operation<OfSystem, void>;
  /** The user has their own worksheet reviewed. Keeps what it puts to the test for the first time. */
  readonly recordSheet: Operation<
    OfSystem & { readonly text: string; readonly isGuided: boolean },
    void
  >;
  readonly recordAnswerSeen: Operation<OfSystem, void>;
  /** Every attempt at a kata, with its grades. */
  readonly history: Operation<void, readonly KataHistory[]>;
}
