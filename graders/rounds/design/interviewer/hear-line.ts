import { findEntries } from "../hearing/find-entries.ts";
import { isDirectAnswer } from "../probes/follow-probe.ts";
import type { UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import { answerLine, knowledgeOf } from "./answer-question.ts";
import { hearNote } from "./hear-note.ts";
import { currentOffers, offeredQuestions } from "./offered-questions.ts";
import { type Command, opensQuestion, sentencesOf } from "./read-command.ts";

/** Sorts a line into what it says and what it asks, and reacts to both. Each event must be applied before the next is taken. */
export function* hearLine(
  session: Session,
  line: Command & { readonly kind: "note" | "question" },
  sheet: SheetView,
): Generator<UntimedEvent> {
  const { setup, open } = session;
  const { kind, text } = line;
  // A human interviewer answers questions personally.
  if (setup.role !== "solo") return yield* hearNote(session, line, sheet);
  // While a question is open, a number by itself is its answer.
  const isPick = /^\d$/.test(text) && (open === undefined || kind === "question");
  const offer = currentOffers(session).find((it, at) =>
    isPick ? at + 1 === Number(text) : it === text,
  );
  if (offer !== undefined) return yield answer(session, offer);
  if (kind === "note") return yield* hearNote(session, line, sheet);
  const sentences = sentencesOf(text);
  const said = sentences.filter((it) => !opensQuestion(it)).join(" ");
  if (said === "" || !isContribution(session, said, sheet)) return yield answer(session, text);
  // Within an answer, a question that kata cannot answer is most likely rhetorical.
  const asked = sentences.filter(opensQuestion).join(" ");
  const isAsking = asked !== "" && answerLine(asked, knowledgeOf(session)).isComplete;
  if (isAsking) yield answer(session, asked);
  yield* hearNote(session, { text: isAsking ? said : text }, sheet);
}

/** Whether words answer the interviewer or belong on the sheet, even if hesitantly, as in "Redis?". */
function isContribution(session: Session, said: string, sheet: SheetView): boolean {
  const { open, followUp, isReactive } = session;
  if (!isReactive) return false;
  const isAnswer =
    open === undefined
      ? followUp?.isAnswered === false
      : open.probe.topic === "talk" || /\d/.test(said) || isDirectAnswer(session, open, said);
  return isAnswer || findEntries(session, said, sheet.text).length > 0;
}

function answer(session: Session, text: string): UntimedEvent {
  const { text: reply, isComplete } = answerLine(text, knowledgeOf(session));
  const offers = isComplete ? [] : offeredQuestions(session, text);
  return { kind: "question", text, answer: reply, ...(offers.length > 0 && { offers }) };
}
