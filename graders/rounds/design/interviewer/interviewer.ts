import { undoEntries } from "../notation/place-entries.ts";
import type { SectionId } from "../plan-sections.ts";
import { dueForProbe, lookAgain, moveOn } from "./follow-probe.ts";
import { bringTwist, nextProbe, unaskedSilence } from "./next-probe.ts";
import { inputsOf } from "../probes/write-probe.ts";
import type { Due, SessionEvent, UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import { answerOrOffer, answerQuestion, unanswered } from "./ask-question.ts";
import { awaitedAnswer } from "./awaited-answer.ts";
import { hintFor } from "./give-hint.ts";
import { hearField } from "./hear-field.ts";
import { hearChange, hearNotation, hearNote, noteOf } from "./hear-note.ts";
import { hearPick } from "./hear-pick.ts";
import { dueFollowUp, followUp } from "./next-follow-up.ts";
import type { Command } from "./read-command.ts";

const WARNING_MS = 60_000;
const EXTENSION_MS = 120_000;
/** A `next` this soon after an automatic section change was meant for the previous section. */
const LATE_NEXT_MS = 5000;

/** What the interviewer says to `ready` while the section's part of the sheet is blank. */
const BLANK_PARTS: Readonly<Partial<Record<SectionId, { part: string; text: string }>>> = {
  dataModel: {
    part: "dataModel",
    text: "I see no table yet, and a pass needs them. You can still go on without them.",
  },
  api: {
    part: "api",
    text: "I see no operation yet, and a pass needs them. You can still go on without them.",
  },
  highLevel: {
    part: "diagram",
    text: "I see no request traced yet. If you work in an editor, save the file.",
  },
};

/** What happens next by itself; undefined if the session is paused or done, or nothing is left. */
export function nextDue(session: Session, sheet: SheetView, now: number): Due | undefined {
  if (session.isPaused || session.isDone) return undefined;
  const timeUp: Due = { at: session.totalMs, events: [{ kind: "time-up" }] };
  const candidates = [
    session.isReactive ? undefined : scheduledTwist(session, sheet),
    session.isTimeUp ? undefined : timeUp,
    sectionEnd(session),
    dueQuestion(session, sheet, now),
  ].filter((due) => due !== undefined);
  // Ties keep the order above.
  return candidates.toSorted((a, b) => a.at - b.at)[0];
}

/** The events that a command causes at a given session time. Each must be applied before the next is taken. */
export function* eventsFor(
  session: Session,
  command: Command,
  sheet: SheetView,
  at: number,
): Generator<UntimedEvent> {
  const { open } = session;
  switch (command.kind) {
    case "note":
      return yield* hearNote(session, command, sheet);
    case "change":
      return yield* hearChange(session, command.text, sheet);
    case "search":
      return yield answerOrOffer(session, command.text);
    case "question":
      return yield answerQuestion(session, command.text);
    case "unlisted":
      return yield unanswered(command.text);
    case "field":
      return yield* hearField(session, command.text, sheet);
    case "notation":
      return yield* hearNotation(session, command.text, sheet);
    case "pick":
      return yield* hearPick(session, command.index, sheet);
    case "undo":
      return yield* undoEntries(session, sheet.text);
    case "ready":
      return yield* hearReady(session, sheet, at);
    case "next":
      return yield* isLateNext(session, at) ? [] : move(session, "next", sheet);
    case "skip":
    case "back":
      return yield* move(session, command.kind, sheet);
    case "more":
      return yield { kind: "extended", byMs: EXTENSION_MS };
    case "pause":
      return yield { kind: session.isPaused ? "continued" : "paused" };
    case "ask":
      return yield* open === undefined ? askNow(session, sheet) : [moveOn(session, open, sheet)];
    case "pass":
      return yield* open === undefined
        ? passFollowUp(session, sheet)
        : [moveOn(session, open, sheet)];
    case "hint":
      return yield giveHint(session, sheet);
    case "twist":
      return yield* bringTwist(session, sheet);
    case "done":
      return yield* finish(session, sheet);
    case "maybe-done":
      if (session.isInLastSection) return yield* finish(session, sheet);
      return yield* session.isTesting ? hearReady(session, sheet, at) : [];
    case "time":
    case "steps":
    case "help":
    case "unknown":
      return;
  }
}

export function stamp(event: UntimedEvent, at: number): SessionEvent {
  return { at: Math.round(at), ...event } as SessionEvent;
}

/** One question at a time, and those about the candidate's own sheet before those of the script. */
function dueQuestion(session: Session, sheet: SheetView, now: number): Due | undefined {
  const { open, isReactive } = session;
  if (open !== undefined) return dueForProbe(session, open, sheet, now);
  const events = isReactive ? nextProbe(session, sheet) : [];
  return events.length === 0
    ? dueFollowUp(session, sheet)
    : { at: Math.max(now, session.busyUntil), events };
}

function askNow(session: Session, sheet: SheetView): UntimedEvent[] {
  const events = session.isReactive ? nextProbe(session, sheet) : [];
  return events.length === 0 ? followUp(session, sheet) : events;
}

/** Outside the deep dive, the candidate goes back to their own work. */
function passFollowUp(session: Session, sheet: SheetView): UntimedEvent[] {
  const { isReactive, isTesting, followUp: asked } = session;
  const next =
    isReactive && !isTesting && asked?.isAnswered === false ? [] : askNow(session, sheet);
  return next.length === 0 && isReactive && asked?.isAnswered === false
    ? [{ kind: "closed", outcome: "left", text: "Let's leave that open." }]
    : next;
}

function giveHint(session: Session, sheet: SheetView): UntimedEvent {
  const awaited = awaitedAnswer(session);
  const figures = awaited.kind === "estimate" && inputsOf(session.system, awaited.id);
  return { kind: "hint", text: hintFor(session, sheet), ...(figures && { figures }) };
}

function scheduledTwist(session: Session, sheet: SheetView): Due | undefined {
  const [twist] = bringTwist(session, sheet);
  if (twist?.kind !== "twist") return undefined;
  return { at: session.totalMs * (session.system.twists[twist.index]?.at ?? 1), events: [twist] };
}

/** A warning, then the next section. The last one waits: the worksheet may not be saved yet. */
function sectionEnd({ visit, section, plan, current, totalMs }: Session): Due | undefined {
  const { until, isWarned, isOver } = visit;
  const { id } = section;
  if (!isWarned && !isOver)
    return { at: until - WARNING_MS, events: [{ kind: "section-ending", id }] };
  const next = plan[current + 1];
  if (next !== undefined)
    return { at: until, events: [{ kind: "section", id: next.id, timedOut: true }] };
  if (isOver || until === totalMs) return undefined;
  return { at: until, events: [{ kind: "section-over", id }] };
}

/** While words are awaited, `ready` says that they were spoken aloud. */
function* hearReady(session: Session, sheet: SheetView, at: number): Generator<UntimedEvent> {
  const { open, followUp: asked, isReactive, isTesting } = session;
  const isAloud =
    isReactive && (open ?? asked)?.isAnswered === false && awaitedAnswer(session).kind === "words";
  if (isAloud) yield noteOf("(Answered aloud.)");
  yield* isAloud && open === undefined && !isTesting
    ? [{ kind: "remark", text: "Thank you." } as const]
    : goOn(session, sheet, at);
}

function goOn(session: Session, sheet: SheetView, at: number): UntimedEvent[] {
  const { open, isReactive, isTesting, section } = session;
  if (open !== undefined) return [lookAgain(session, open, sheet)];
  const question = isTesting ? askNow(session, sheet) : [];
  if (question.length > 0) return question;
  const reminder = isReactive ? BLANK_PARTS[section.id] : undefined;
  const last = session.events.at(-1);
  const isRepeat =
    last?.kind === "remark" && last.text === reminder?.text && section.id !== "highLevel";
  if (reminder !== undefined && sheet.isBlank(reminder.part) && !isRepeat)
    return [{ kind: "remark", text: reminder.text }];
  if (isLateNext(session, at)) return [];
  // Bottlenecks only continues the deep dive, which has no question left.
  const wrapUp = isTesting && session.plan.find(({ id }) => id === "wrapUp");
  return wrapUp ? [{ kind: "section", id: wrapUp.id }] : move(session, "next", sheet);
}

function isLateNext({ visit }: Session, at: number): boolean {
  return visit.isAutomatic && at - visit.from < LATE_NEXT_MS;
}

/** Moving past the last section ends the session. */
function move(session: Session, kind: "next" | "skip" | "back", sheet: SheetView): UntimedEvent[] {
  const target = session.plan[session.current + (kind === "back" ? -1 : 1)];
  if (target === undefined) return kind === "back" ? [] : finish(session, sheet);
  return [{ kind: "section", id: target.id, ...(kind === "skip" ? { skipped: true } : {}) }];
}

/** Silence that alone would cost the pass is asked about first, unless the candidate insists. */
function finish(session: Session, sheet: SheetView): UntimedEvent[] {
  const probe =
    session.isReactive && session.open === undefined ? unaskedSilence(session, sheet) : undefined;
  if (probe === undefined) return [{ kind: "done" }];
  return [
    {
      kind: "remark",
      text: "Before we stop: your design cannot pass while this is open. To stop anyway, end the interview again.",
    },
    { kind: "probe", probe },
  ];
}
