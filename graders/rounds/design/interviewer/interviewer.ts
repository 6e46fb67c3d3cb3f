import type { SectionId } from "../plan-sections.ts";
import type { Due, UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import type { Command } from "./command.ts";

/** Decides what is said in a mock interview. It has no state: it reads the session, and returns events. */
export interface Interviewer {
  /** Whether it reads the worksheet while the candidate works, and can change it for them. */
  readonly watchesSheet: boolean;
  /** Whether the twist comes at a fixed time. Otherwise it follows the challenges, as a question. */
  readonly isTwistTimed: boolean;
  /** The section prompts that it says in place of the task's own. */
  readonly prompts: Readonly<Partial<Record<SectionId, string>>>;
  /** Stands before a follow-up. */
  readonly followUpLabel: string;
  /** What is shown for a note, if it does not reply to notes. */
  readonly noteReceipt?: string;
  /** What it says when the candidate first leaves the requirements. */
  readonly scopeText?: (session: Session) => string;
  /** Reads a typed line as more than words, if it can. */
  readonly readAnswer?: (text: string, session: Session, sheet: SheetView) => Command | undefined;
  /** The events that the sheet causes as it is now. They come before all that is upcoming. */
  notice(session: Session, sheet: SheetView): readonly UntimedEvent[];
  /** What will happen if the candidate says nothing. The earliest comes first, and ties keep their order. */
  upcoming(session: Session, sheet: SheetView, now: number): readonly (Due | undefined)[];
  /** The events that a command causes at a session time. Each must be applied before the next is taken. */
  hear(session: Session, command: Command, sheet: SheetView, at: number): Iterable<UntimedEvent>;
}
