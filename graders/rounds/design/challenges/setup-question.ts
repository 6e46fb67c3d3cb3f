import { setupTargetOf } from "../../../designs/advice/agenda/open-points.ts";
import type { SetupTarget } from "../../../designs/judge/scenarios/setup-edits.ts";
import type { UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import { type OpenEntry, openEntry } from "./open-entry.ts";

/* Questions about names and starting rows. Only kata needs their answers, so they take none of the interview's time. */

/** The name or the starting value that the open question asks for, if it asks for one. */
export function askedSetup(open: OpenEntry | undefined): SetupTarget | undefined {
  return open?.item && setupTargetOf(open.item.says);
}

/** The event that stops the clock when such a question opens, or restarts it when none is left. */
export function setupClockEvents(session: Session, sheet: SheetView): UntimedEvent[] {
  if (session.isDone) return [];
  const isOpen = askedSetup(openEntry(session, sheet)) !== undefined;
  return isOpen === session.isAskingSetup ? [] : [{ kind: "setup-question", isOpen }];
}
