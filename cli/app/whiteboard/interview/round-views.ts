import { InterviewerBar } from "./interviewer-bar.tsx";
import { RoundScope } from "./round-scope.tsx";

export interface RoundViews {
  readonly Scope: typeof RoundScope;
  readonly Bar: typeof InterviewerBar;
}

/** A page that holds a round hands these to the board, so that no other page downloads them. */
export const ROUND_VIEWS: RoundViews = { Scope: RoundScope, Bar: InterviewerBar };
