import { InterviewerBar } from "./interviewer-bar.tsx";
import { RoundScope } from "./round-scope.tsx";

export interface RoundViews {
  readonly Scope: typeof RoundScope;
  readonly Bar: typeof InterviewerBar;
}

/** Mock interview pages pass these components to the board, which keeps them out of other pages' bundles. */
export const ROUND_VIEWS: RoundViews = { Scope: RoundScope, Bar: InterviewerBar };
