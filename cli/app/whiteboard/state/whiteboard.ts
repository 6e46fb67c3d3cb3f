import { createContext, use } from "react";
import type {
  Board,
  Diagram,
  OpenQuestion,
  Outcome,
  Subject,
} from "../../../../graders/designs/index.ts";
import type { Run } from "./run-sheet.ts";
import type { UiState } from "./ui-state.ts";
import type { Sheet } from "./use-sheet.ts";

/** The whiteboard's state: the worksheet, the UI state, and the values derived from them. */
export interface Whiteboard {
  /** The graded worksheet. While the editor is open, it lacks the pending changes, which are in `editedSheet`. */
  readonly sheet: Sheet;
  readonly editedSheet: Sheet;
  readonly ui: UiState;
  readonly board: Board;
  readonly diagram: Diagram | undefined;
  readonly subject: Subject;
  /** The IDs of the requests that need not be traced. */
  readonly optional: readonly string[];
  readonly questions: readonly OpenQuestion[];
  /** Undefined while the user draws or traces, and in a mock interview until a challenge is posed. */
  readonly run: Run | undefined;
  readonly outcome: Outcome | undefined;
}

export const WhiteboardContext = createContext<Whiteboard | undefined>(undefined);

export function useWhiteboard(): Whiteboard {
  const whiteboard = use(WhiteboardContext);
  if (whiteboard === undefined) throw new Error("no whiteboard encloses this component");
  return whiteboard;
}
