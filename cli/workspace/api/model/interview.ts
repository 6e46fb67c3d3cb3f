import type { Operation } from "../operation.ts";
import type { NewRound } from "../rounds.ts";
import type { ModelProgress } from "./progress.ts";

interface ById {
  readonly id: string;
}

/**
 * A mock interview that the model leads. All that happens goes into the round's log, which the page
 * follows. The operations on one round run one at a time, and only those with progress send anything.
 */
export interface InterviewApi {
  readonly startInterview: Operation<Omit<NewRound, "role">, ById>;
  /** Logs the candidate's message. It is refused if anything was said from `position` on, which the page has not seen. */
  readonly tellInterviewer: Operation<
    ById & { readonly text: string; readonly position: number },
    void
  >;
  /** Has the model take its turn, if it is due: until it has replied, or ended the interview. */
  readonly awaitInterviewer: Operation<ById, void, ModelProgress>;
  /** Takes back all that the model has drawn since the candidate's last message. */
  readonly undoDrawing: Operation<ById, void>;
  readonly pauseInterview: Operation<ById & { readonly isPaused: boolean }, void>;
  /** Lets kata's own interviewer take over. */
  readonly dismissInterviewer: Operation<ById, void>;
  /** Writes the report, as yet without the model's opinion. */
  readonly endInterview: Operation<ById, void>;
  /** Adds the model's ratings, false claims and concerns to the report, unless it has them. */
  readonly rateInterview: Operation<ById, void, ModelProgress>;
}
