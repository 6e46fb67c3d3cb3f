import type { SessionEvent, UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { refusal } from "./refusal.ts";

export type Turn = Pick<SessionEvent & { readonly kind: "turn" }, "speaker" | "text">;

/**
 * Files a turn under its question. The interviewer asks kata's current question, and the candidate
 * answers the question that was last put to them, even if kata has handed out another since.
 * @param stated the number that the assistant gave instead, or 0 for a topic of its own
 * @throws KataError `tool-refused`
 */
export function turnEvent(session: Session, turn: Turn, stated?: number): UntimedEvent {
  const { events, open, followUp, questionNumber } = session;
  if (stated !== undefined && stated > questionNumber)
    throw refusal(
      `next_question has not handed out a question ${stated}`,
      "Send the call again without `question`.",
    );
  const current = (open ?? followUp) === undefined ? 0 : questionNumber;
  const lastAt = events.findLastIndex(({ kind }) => kind === "turn");
  const last = events[lastAt];
  if (turn.speaker === "interviewer" || last?.kind !== "turn")
    return { kind: "turn", ...turn, question: stated ?? current };
  const since = events.slice(lastAt).map(({ kind }) => kind);
  // The app records every reply, so the candidate has heard no later question.
  if (session.isInApp && !since.includes("handover"))
    return { kind: "turn", ...turn, question: last.question ?? current };
  // The assistant need not have recorded that it asked a new question.
  const hasNewQuestion = since.includes("probe") || since.includes("follow-up");
  const isAwaited = last.speaker === "interviewer" && last.question !== 0;
  const answered = hasNewQuestion && !isAwaited ? current : last.question;
  return { kind: "turn", ...turn, question: stated ?? answered ?? current };
}
