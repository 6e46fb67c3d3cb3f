import type { UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { answerOrOffer, answerQuestion, unanswered } from "./ask-question.ts";
import type { Command } from "./command.ts";

const EXTENSION_MS = 120_000;
/** A `next` this soon after an automatic section change was meant for the previous section. */
const LATE_NEXT_MS = 5000;

/** The events of a command that means the same to every interviewer: a clarifying question, the clock and the sections. */
export function hearPlainCommand(session: Session, command: Command, at: number): UntimedEvent[] {
  switch (command.kind) {
    case "search":
      return [answerOrOffer(session, command.text)];
    case "question":
      return [answerQuestion(session, command.text)];
    case "unlisted":
      return [unanswered(command.text)];
    case "next":
      return nextSection(session, at);
    case "skip":
    case "back":
      return move(session, command.kind);
    case "more":
      return [{ kind: "extended", byMs: EXTENSION_MS }];
    case "pause":
      return [{ kind: session.isPaused ? "continued" : "paused" }];
    case "done":
      return [{ kind: "done" }];
    case "maybe-done":
      return session.isInLastSection ? [{ kind: "done" }] : [];
    default:
      return [];
  }
}

export function nextSection(session: Session, at: number): UntimedEvent[] {
  return isLateNext(session, at) ? [] : move(session, "next");
}

export function isLateNext({ visit }: Session, at: number): boolean {
  return visit.isAutomatic && at - visit.from < LATE_NEXT_MS;
}

/** Moving past the last section ends the session. */
function move(session: Session, kind: "next" | "skip" | "back"): UntimedEvent[] {
  const target = session.plan[session.current + (kind === "back" ? -1 : 1)];
  if (target === undefined) return kind === "back" ? [] : [{ kind: "done" }];
  return [{ kind: "section", id: target.id, ...(kind === "skip" ? { skipped: true } : {}) }];
}
