import { readBoard } from "../../../designs/sheet/edit/read-board.ts";
import { withPassage } from "../changed-passage.ts";
import { carryEdit } from "../first-design/carry-edit.ts";
import { settle } from "../interviewer/follow-probe.ts";
import type { SessionEvent, UntimedEvent, Snapshot } from "../session-event.ts";
import type { Session } from "../session.ts";
import { viewSheet } from "../sheet-view.ts";
import type { Dictation } from "./dictation.ts";
import { drawDictation } from "./draw-dictation.ts";
import { findQuote, passagesOf } from "./quotations.ts";
import { undone } from "./sheet-revisions.ts";

/* A drawing that the assistant got wrong is not the candidate's mistake, so its correction counts from the start. */

/** The events that carry a correction into the first design, and withdraw a question that it settles. */
export function correctFirstDesign(
  session: Session,
  dictation: Dictation,
  sheet: string,
): UntimedEvent[] {
  // An answer may be to a question that the first design did not raise. If nothing fits, only this
  // edit is carried over, without the repairs before it.
  const copies = copiesOf(session).filter(({ text }) => !isAboutLaterBox(session, text, dictation));
  const corrected = copies.map(({ of, text }): UntimedEvent => ({
    kind: "snapshot",
    of,
    text:
      attempt(session, text, dictation) ??
      attempt(session, text, { ...dictation, answers: [] }) ??
      carryEdit(text, session.snapshots.get("seen") ?? text, sheet),
  }));
  return [...corrected, ...withdrawal(session, sheet)];
}

/** The events that make a correction of the last drawing. Empty if the first design cannot take it, or has it already. */
export function correctByLastDrawing(session: Session, sheet: string): UntimedEvent[] {
  const patch = session.drawings.at(-1)?.undoPatch;
  const before = patch === undefined ? undefined : undone(sheet, patch);
  if (patch === undefined || before === undefined) return [];
  const corrected = copiesOf(session).flatMap(({ of, text }): UntimedEvent[] => {
    const carried = undone(text, patch) === undefined ? carryEdit(text, before, sheet) : text;
    return carried === text ? [] : [{ kind: "snapshot", of, text: carried }];
  });
  return corrected.length === 0 ? [] : [...corrected, ...withdrawal(session, sheet)];
}

/** The events that take the assistant's last drawing out of the first design too, if it is in there. */
export function undoInFirstDesign(session: Session): UntimedEvent[] {
  const { drawings, events } = session;
  const last = drawings.at(-1);
  if (last === undefined) return [];
  return copiesOf(session).flatMap(({ of, text, takenAt }): UntimedEvent[] => {
    const isInside =
      of === "own" || last.isCorrection === true || events.findIndex((it) => it === last) < takenAt;
    const without =
      (isInside ? undone(text, last.undoPatch) : undefined) ??
      (of === "own"
        ? withoutPassage(text, events[events.findIndex((it) => it === last) - 1])
        : undefined);
    return without === undefined ? [] : [{ kind: "snapshot", of, text: without }];
  });
}

/** Takes out the details of a drawing that went into the first design only in part. */
function withoutPassage(own: string, event: SessionEvent | undefined): string | undefined {
  if (event?.kind !== "snapshot" || event.of !== "own" || event.replaces === undefined)
    return undefined;
  return withPassage(own, { text: event.replaces, replaces: event.text });
}

/** Whether the assistant has just taken a drawing out of the first design. The next drawing replaces it. */
export function isReplacingMistake(session: Session): boolean {
  const events = session.events.filter((it) => it.kind !== "snapshot" || it.replaces === undefined);
  const at = events.findLastIndex(({ kind }) => kind === "drawn" || kind === "undone");
  return events[at]?.kind === "undone" && events[at - 1]?.kind === "snapshot";
}

/** Whether the candidate had said all of this before kata took a copy of the first design. */
export function wasSaidEarly(session: Session, quotes: readonly string[]): boolean {
  const turns = quotes.flatMap(passagesOf).flatMap((quote) => findQuote(session, quote) ?? []);
  const takenAt = Math.max(...copiesOf(session).map((it) => it.takenAt));
  return turns.length > 0 && turns.every((it) => session.events.indexOf(it) < takenAt);
}

/** The copies of the sheet that make up the first design. `takenAt` is an index into the log. */
function copiesOf({
  snapshots,
  events,
}: Session): { of: Snapshot; text: string; takenAt: number }[] {
  return (["unasked", "first", "own"] as const).flatMap((of) => {
    const text = snapshots.get(of);
    const takenAt = events.findIndex((it) => it.kind === "snapshot" && it.of === of);
    return text === undefined ? [] : { of, text, takenAt };
  });
}

/** Whether the correction's steps use a box that the candidate added after this copy, and so correct that later change. */
function isAboutLaterBox(session: Session, copy: string, dictation: Dictation): boolean {
  const known = [...readBoard(copy).boxes, ...(dictation.boxes ?? [])].map(({ name }) => name);
  const later = readBoard(session.snapshots.get("seen") ?? copy).boxes.map(({ name }) => name);
  const { boxes } = readBoard(drawDictation(session, copy, dictation).sheet);
  return boxes.some(({ name }) => !known.includes(name) && later.includes(name));
}

function attempt(session: Session, first: string, dictation: Dictation): string | undefined {
  const { sheet, leftOut } = drawDictation(session, first, dictation);
  return leftOut.length === 0 ? sheet : undefined;
}

function withdrawal(session: Session, sheet: string): UntimedEvent[] {
  const { open } = session;
  return open?.probe.topic === "weakness" && settle(session, open, viewSheet(sheet)) !== undefined
    ? [
        {
          kind: "closed",
          outcome: "withdrawn",
          text: "That question came from a wrong drawing, so it does not count.",
        },
      ]
    : [];
}
