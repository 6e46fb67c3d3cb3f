import type { WorksheetRow } from "../document/read-rows.ts";
import { answerQuestion } from "./answer-question.ts";
import { chooseFollowUp, followUpsOf, seededNumber } from "./choose-follow-up.ts";
import type { Command } from "./read-command.ts";
import type { UntimedEvent, SessionEvent } from "./session-event.ts";
import type { Session } from "./session.ts";

/** What the interview needs to know about the worksheet being filled in. */
export interface SheetView {
  isBlank(id: string): boolean;
  readonly rows: ReadonlyMap<string, WorksheetRow>;
}

/** A section gets one automatic follow-up per interval, evenly spaced. */
const FOLLOW_UP_EVERY_MS = 150_000;
const WARNING_MS = 60_000;
const EXTENSION_MS = 120_000;
/** A `next` this soon after an automatic section change was meant for the previous section. */
const LATE_NEXT_MS = 5000;

/** A timed event, and its session time in milliseconds. */
export interface Due {
  readonly at: number;
  readonly event: UntimedEvent;
}

/** The next timed event; undefined if the session is paused or done, or no events are left. */
export function nextDue(session: Session, sheet: SheetView): Due | undefined {
  if (session.isPaused || session.isDone) return undefined;
  const timeUp: Due = { at: session.totalMs, event: { kind: "time-up" } };
  const candidates = [
    chooseTwist(session),
    session.isTimeUp ? undefined : timeUp,
    sectionEnd(session),
    dueFollowUp(session, sheet),
  ].filter((due) => due !== undefined);
  // Ties keep the order above.
  return candidates.toSorted((a, b) => a.at - b.at)[0];
}

/** A warning, then the next section. The last one waits: the worksheet may not be saved yet. */
function sectionEnd({ visit, section, plan, current, totalMs }: Session): Due | undefined {
  const { until, isWarned, isOver } = visit;
  const { id } = section;
  if (!isWarned && !isOver) {
    return { at: until - WARNING_MS, event: { kind: "section-ending", id } };
  }
  const next = plan[current + 1];
  if (next !== undefined) {
    return { at: until, event: { kind: "section", id: next.id, timedOut: true } };
  }
  if (isOver || until === totalMs) return undefined;
  return { at: until, event: { kind: "section-over", id } };
}

function dueFollowUp(session: Session, sheet: SheetView): Due | undefined {
  const { section, sectionMs, askedIn, at } = session;
  const planned = Math.max(1, Math.floor(sectionMs / FOLLOW_UP_EVERY_MS));
  const asked = askedIn.get(section.id) ?? 0;
  const usedMs = session.usedAt(at);
  const event = asked < planned && usedMs < sectionMs ? followUp(session, sheet) : undefined;
  if (event === undefined) return undefined;
  return { at: at + Math.max(0, (sectionMs * (asked + 1)) / (planned + 1) - usedMs), event };
}

/** The events that a command causes at a given session time. */
export function eventsFor(
  session: Session,
  command: Command,
  sheet: SheetView,
  at: number,
): UntimedEvent[] {
  switch (command.kind) {
    case "note":
      return [
        {
          kind: "note",
          text: command.text,
          ...(command.tag === undefined ? {} : { tag: command.tag }),
        },
      ];
    case "question":
      return [handleQuestion(session, command.text)];
    case "next":
      return isLateNext(session, at) ? [] : move(session, "next");
    case "skip":
    case "back":
      return move(session, command.kind);
    case "more":
      return [{ kind: "extended", byMs: EXTENSION_MS }];
    case "pause":
      return [{ kind: session.isPaused ? "continued" : "paused" }];
    case "ask": {
      const next = followUp(session, sheet);
      return next === undefined ? [] : [next];
    }
    case "hint":
      return [{ kind: "hint", text: hintFor(session, sheet) }];
    case "twist": {
      const twist = chooseTwist(session);
      return twist === undefined ? [] : [twist.event];
    }
    case "done":
      return [{ kind: "done" }];
    case "maybe-done":
      return session.isInLastSection ? [{ kind: "done" }] : [];
    case "time":
    case "help":
    case "unknown":
      return [];
  }
}

export function stamp(event: UntimedEvent, at: number): SessionEvent {
  return { at: Math.round(at), ...event } as SessionEvent;
}

/** A human interviewer answers questions personally, so the question is only noted. */
function handleQuestion({ setup, system, overrides, change }: Session, text: string): UntimedEvent {
  if (setup.role !== "solo") return { kind: "note", text };
  const answer = answerQuestion(text, { system, overrides, twist: change?.say });
  return { kind: "question", text, answer };
}

function isLateNext({ visit }: Session, at: number): boolean {
  return visit.isAutomatic && at - visit.from < LATE_NEXT_MS;
}

/** Moving past the last section ends the session. */
function move({ plan, current }: Session, kind: "next" | "skip" | "back"): UntimedEvent[] {
  const target = plan[current + (kind === "back" ? -1 : 1)];
  if (target === undefined) return kind === "back" ? [] : [{ kind: "done" }];
  return [{ kind: "section", id: target.id, ...(kind === "skip" ? { skipped: true } : {}) }];
}

function followUp(session: Session, sheet: SheetView): UntimedEvent | undefined {
  const { section, system, setup, asked } = session;
  const next = chooseFollowUp(followUpsOf(system, section.id, setup), asked, sheet.isBlank);
  return next === undefined
    ? undefined
    : { kind: "follow-up", ask: next.ask, listenFor: next.listenFor };
}

/** A session has at most one twist, which changes the requirements. */
function chooseTwist({ system, setup, twist, totalMs }: Session): Due | undefined {
  if (twist !== undefined || system.twists.length === 0) return undefined;
  const index = seededNumber(setup.seed, "twist") % system.twists.length;
  const fraction = system.twists[index]?.at ?? 1;
  return { at: totalMs * fraction, event: { kind: "twist", index } };
}

/** Names the inputs of a blank estimate, or else something that the interviewer is looking for. */
function hintFor({ system, section, hints }: Session, sheet: SheetView): string {
  if (section.id === "estimates") {
    const blank = Object.entries(system.estimates).find(
      ([id, { asked }]) => asked && sheet.isBlank(id),
    );
    if (blank !== undefined) {
      const [id, { label, formula }] = blank;
      const names = formula.match(/[a-z]\w*/gi) ?? [];
      return `${label} (${id}) is computed from ${[...new Set(names)].join(", ")}.`;
    }
  }
  const watch = system.sections.find(({ id }) => id === section.id)?.watch ?? [];
  const hint = watch[hints % Math.max(1, watch.length)];
  return hint === undefined
    ? "There is no hint for this section."
    : `The interviewer is looking for: ${hint}.`;
}
