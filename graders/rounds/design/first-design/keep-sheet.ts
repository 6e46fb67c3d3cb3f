import { completeSheet } from "../grade-round.ts";
import type { Snapshot, UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import { isLeading } from "./leading-questions.ts";

/** The copies of the sheet that the log needs before this event, since it may lead to a repair. */
export function snapshotsBefore(
  session: Session,
  event: UntimedEvent,
  sheet: SheetView,
): UntimedEvent[] {
  const { isReactive, snapshots } = session;
  if (!isReactive || snapshots.has("first") || sheet.isBlank("diagram")) return [];
  return snapshotsFor(session, event)
    .filter((of) => !snapshots.has(of))
    .map((of) => ({ kind: "snapshot", of, text: completeSheet(session, sheet.text) }));
}

function snapshotsFor({ open, isTesting }: Session, event: UntimedEvent): Snapshot[] {
  switch (event.kind) {
    case "probe":
      return isLeading(event.probe) ? ["unasked"] : [];
    case "follow-up":
      // An earlier one interrupts somebody who is still drawing.
      return isTesting ? ["unasked"] : [];
    case "hint":
      if (open?.probe.topic === "estimate") return [];
      // Whatever is answered after such a hint is no longer the candidate's own.
      return open !== undefined && isLeading(open.probe) ? ["unasked", "first"] : ["unasked"];
    case "snapshot":
      return event.of === "first" || event.of === "twist" ? ["unasked"] : [];
    default:
      return [];
  }
}
