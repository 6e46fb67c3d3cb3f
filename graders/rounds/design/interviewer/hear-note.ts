import { isAtALoss } from "../at-a-loss.ts";
import { findEntries } from "../hearing/find-entries.ts";
import { mentionsSize } from "../hearing/find-sizes.ts";
import { placeEntries } from "../hearing/place-entries.ts";
import { unfinishedMessage } from "../hearing/unfinished-message.ts";
import type { SectionId } from "../plan-sections.ts";
import { hearAnswer, isDirectAnswer, lookAgain, settle } from "../probes/follow-probe.ts";
import { pushbackOn } from "../probes/pushback.ts";
import type { UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { type SheetEntry, withEntries } from "../sheet-entries.ts";
import { type SheetView, viewSheet } from "../sheet-view.ts";
import { knowledgeOf } from "./answer-question.ts";
import { replyToProposal } from "./answer-proposal.ts";
import { offeredQuestions } from "./offered-questions.ts";
import { sentencesOf } from "./read-command.ts";

const IN_THE_DESIGN =
  "I keep that for your report, but I can test only what is in your design. Draw boxes and steps there. A size you can tell me: name the box, and its machines, shards or replicas.";
/** The first reply in each section to a line that changes nothing on the sheet. */
const UNPLACED: Readonly<Record<SectionId, string>> = {
  requirements:
    "I keep that for your report, but I cannot judge free text. I answer short questions about the task.",
  estimates: "I keep that for your report. Only the estimates that I ask for are graded.",
  dataModel:
    "I found no table in that, so I keep it only for your report. Tell me a table like `notes(id pk, userId, body)`, or write it on your sheet under Data model.",
  api: "I found no operation in that, so I keep it only for your report. Tell me an operation like `POST /notes {body} -> 201 {id}`, or write it on your sheet under API.",
  highLevel: IN_THE_DESIGN,
  deepDive: IN_THE_DESIGN,
  bottlenecks: IN_THE_DESIGN,
  wrapUp: "I keep that for your report. I cannot judge a summary, but a real interviewer would.",
};
const UNPLACED_AGAIN = "I keep that for your report. It changes nothing on your sheet.";
const SIZE_WITHOUT_BOX =
  "I wrote no size on your sheet, since I cannot tell which box you mean. Add the box to your design, and then tell me its name and its size.";
const ASSUMED =
  "I keep that assumption for your report. Where I have a figure of my own, I check your estimates against that, so ask me.";
const SIZES_LEFT = "We are only talking now, so I left the sizes on your sheet as they are.";

/** Reacts to something that the candidate says. Each event must be applied before the next is taken. */
export function* hearNote(
  session: Session,
  { text, tag }: { readonly text: string; readonly tag?: string },
  sheet: SheetView,
): Generator<UntimedEvent> {
  const isAnswer = session.followUp?.isAnswered === false;
  const begun = unfinishedMessage(session);
  yield { kind: "note", text, ...(tag === undefined ? {} : { tag }) };
  if (!session.isReactive || unfinishedMessage(session) !== undefined) return;
  const { open } = session;

  const message = begun === undefined ? text : `${begun}\n${text}`;
  const found = findEntries(session, message, sheet.text);
  // The 201 in an operation is no estimate.
  const isAside = open?.probe.topic === "estimate" && found.some(({ part }) => part !== "box");
  if (open !== undefined && !isAside && isDirectAnswer(session, open, text))
    return yield* hearAnswer(session, open, text, sheet);
  const isWhatIf = isAnswer || open?.probe.topic === "talk" || session.section.id === "wrapUp";
  const entries = found.filter(({ part }) => part !== "box" || !isWhatIf);
  if (entries.length > 0) return yield* place(session, message, entries, sheet);
  if (found.length > 0) yield { kind: "remark", text: SIZES_LEFT };

  if (open !== undefined) return yield* hearAnswer(session, open, text, sheet);
  yield isAnswer ? acknowledge(text) : replyTo(session, text, sheet);
}

function* place(
  session: Session,
  message: string,
  entries: readonly SheetEntry[],
  sheet: SheetView,
): Generator<UntimedEvent> {
  const isPlaced = (sentence: string): boolean =>
    entries.some(({ text }) => text.includes(sentence.replace(/\W+$/, ""))) ||
    findEntries(session, sentence, sheet.text).length > 0;
  const sentences = message.includes("\n") ? [] : sentencesOf(message);
  yield placeEntries(entries, sentences.length < 2 ? [] : sentences.filter((it) => !isPlaced(it)));
  const { open } = session;
  if (open === undefined || !["silence", "weakness"].includes(open.probe.topic)) return;
  const after = viewSheet(withEntries(sheet.text, entries));
  const settled = settle(session, open, after);
  yield* settled === undefined ? lookAgain(session, open, after) : [settled];
}

function acknowledge(answer: string): UntimedEvent {
  return {
    kind: "remark",
    text: isAtALoss(answer)
      ? "That is fine. Take a hint and try, or go on, and find a model answer in your report."
      : "Thank you. I cannot judge free text, so you will check that against a model answer in your report.",
  };
}

function replyTo(session: Session, text: string, sheet: SheetView): UntimedEvent {
  const { events, section } = session;
  if (/\bassum\w* .*\d/i.test(text) && !session.isTesting)
    return { kind: "remark", text: ASSUMED, offers: offeredQuestions(session, text) };
  const agreed = section.id === "requirements" && replyToProposal(text, knowledgeOf(session));
  if (typeof agreed === "string") return { kind: "remark", text: agreed };
  const pushback = pushbackOn(session, text, sheet);
  if (pushback !== undefined) return pushback;
  if (mentionsSize(text)) return { kind: "remark", text: SIZE_WITHOUT_BOX };
  const visit = events.slice(events.findLastIndex(({ kind }) => kind === "section") + 1);
  const isFirst = !visit.some((it) => it.kind === "remark" && it.offers !== undefined);
  return {
    kind: "remark",
    text:
      isFirst || ["dataModel", "api"].includes(section.id) ? UNPLACED[section.id] : UNPLACED_AGAIN,
    offers: offeredQuestions(session, text),
  };
}
