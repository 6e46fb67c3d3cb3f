import { chooseFollowUp, followUpsOf } from "../choose-follow-up.ts";
import type { SectionId } from "../plan-sections.ts";
import type { Due, UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";

/** A section gets one automatic follow-up per interval, evenly spaced. */
const FOLLOW_UP_EVERY_MS = 150_000;
/** Here the candidate leads, and an interviewer who reacts does not interrupt. */
const UNINTERRUPTED: readonly SectionId[] = ["requirements", "estimates", "highLevel"];

/** The next question of the script, if one is left. */
export function followUp(session: Session, sheet: SheetView): UntimedEvent[] {
  const { section, system, setup, asked, isReactive } = session;
  // The report promises a worked answer. A coach's own system may have none.
  const all = followUpsOf(system, section.id, setup);
  const worked = isReactive ? all.filter(({ answer }) => answer !== undefined) : [];
  const next =
    chooseFollowUp(worked, asked, sheet.isBlank) ?? chooseFollowUp(all, asked, sheet.isBlank);
  if (next === undefined) return [];
  const { ask, listenFor, answer, id, skill } = next;
  return [
    {
      kind: "follow-up",
      ask,
      listenFor,
      ...(answer !== undefined && { answer }),
      ...(id !== undefined && { id }),
      ...(skill !== undefined && { skill }),
    },
  ];
}

export function dueFollowUp(session: Session, sheet: SheetView): Due | undefined {
  const { section, sectionMs, askedIn, at, isReactive, isTesting, busyUntil } = session;
  const events = isReactive && UNINTERRUPTED.includes(section.id) ? [] : followUp(session, sheet);
  if (events.length === 0) return undefined;
  if (isTesting) return { at: Math.max(at, busyUntil), events };
  const planned = Math.max(1, Math.floor(sectionMs / FOLLOW_UP_EVERY_MS));
  const asked = askedIn.get(section.id) ?? 0;
  const usedMs = session.usedAt(at);
  if (asked >= planned || usedMs >= sectionMs) return undefined;
  return { at: at + Math.max(0, (sectionMs * (asked + 1)) / (planned + 1) - usedMs), events };
}
