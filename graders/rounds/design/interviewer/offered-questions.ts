import type { Session } from "../session.ts";
import { answerLine, knowledgeOf } from "./answer-question.ts";
import { openingQuestions } from "./opening-questions.ts";
import { topicWords } from "./topic-words.ts";

const OFFERED = 3;

/** Questions that the interviewer can answer and has not answered yet, those closest to a line first. */
export function offeredQuestions(session: Session, line: string): string[] {
  const { system, events } = session;
  const knowledge = knowledgeOf(session);
  const said = topicWords(line);
  const heard = events
    .map((it) => (it.kind === "question" ? it.answer : it.kind === "remark" ? it.text : ""))
    .join("\n");
  // A requirement is the same with any label before it.
  const isHeard = (answer: string): boolean =>
    answer.split("\n").every((it) => heard.includes(it.replace(/^In scope: /, "")));
  const openers = openingQuestions(system, "").map(({ ask }) => ask);
  const figures = Object.values(system.assumptions).map(({ label }) =>
    label.startsWith("How ") ? `Can you tell me h${label.slice(1)}?` : `${label}?`,
  );
  const all = [
    ...new Set([...openers, ...system.clarifications.map(({ ask }) => ask), ...figures]),
  ];
  const shared = (text: string): number =>
    [...topicWords(text)].filter((it) => said.has(it)).length;
  return (
    all
      .map((ask) => ({ ask, ...answerLine(ask, knowledge) }))
      .filter(({ text, isComplete }) => isComplete && !isHeard(text))
      .map(({ ask, text }) => ({ ask, closeness: 2 * shared(ask) + Math.min(2, shared(text)) }))
      // Once the design is drawn, an opening question is of use only if it bears on the line.
      .filter(({ closeness }) => closeness > 0 || !session.isTesting)
      .toSorted((a, b) => b.closeness - a.closeness)
      .slice(0, OFFERED)
      .map(({ ask }) => ask)
  );
}

/** The questions that the interviewer has just offered. Any later word of either side ends the offer. */
export function currentOffers({ events }: Session): readonly string[] {
  const last = events.findLast(({ kind }) => !["section-ending", "extended"].includes(kind));
  return last?.kind === "question" || last?.kind === "remark" ? (last.offers ?? []) : [];
}
