import type { Overrides } from "../../../designs/definition/assumption-values.ts";
import type { Clarification } from "../../../designs/definition/interview-parts.ts";
import type { Requirement, System } from "../../../designs/definition/system.ts";
import { allMentions } from "../../../designs/prose/find-concept.ts";
import { splitWords } from "../../../designs/prose/words.ts";
import type { Kind } from "../../../designs/quantity/dimension.ts";
import { scopeAnswer } from "../../../designs/render/scope-answer.ts";
import { fallbackQuestions, openingQuestions } from "./opening-questions.ts";
import { topicWords } from "./topic-words.ts";

export const NO_ANSWER = "I have no answer to that. Your call: state an assumption and go on.";

/** What the interviewer knows at a given point in a session. */
export interface Knowledge {
  readonly system: System;
  /** The assumptions that differ from the definition's. */
  readonly overrides: Overrides;
  /** The text of the twist, once it has been announced. */
  readonly twist?: string | undefined;
}

/** Something that the interviewer can say. */
interface Reply {
  readonly text: string;
  /** If two replies fit equally well, the one whose name is closer to the question wins. */
  readonly name: string;
  /** Other words that it covers. */
  readonly covers: string;
}

/** The words that ask for each kind of number. */
const ASKED_WITH: Readonly<Record<Kind, string>> = {
  count: "many",
  rate: "many much",
  ratio: "many much share",
  bytes: "size much",
  duration: "long",
  bandwidth: "much bandwidth",
};
const QUANTITY_WORDS = topicWords("many much size long share interval");

/** "How much?" with no subject asks for the scale. */
const BARE_HOW_MUCH =
  /^(?:and )?how (?:much|many)(?: is it used| do (?:they|people|users) use it| usage| load)?\W*$/;
/** Between two questions on one line. */
const NEXT_QUESTION = /(?:[?,] (?:and )?| and )(?=(?:who|what|how) )/;

/** Answers a line that has one clarifying question, or several. */
export function answerQuestion(typed: string, knowledge: Knowledge): string {
  // Otherwise "URLs" would be split like a name in camel case.
  const line = typed.toLowerCase();
  const isScripted = knowledge.system.clarifications.some(({ ask }) => ask.toLowerCase() === line);
  const answers = (isScripted ? [line] : line.split(NEXT_QUESTION)).map((question) =>
    answerOne(BARE_HOW_MUCH.test(question) ? "what scale?" : question, knowledge),
  );
  return answers.includes(NO_ANSWER)
    ? answerOne(line, knowledge)
    : [...new Set(answers)].join("\n\n");
}

/**
 * Answers a clarifying question from the definition by matching words. A requirement or number must
 * cover most of the question: "Can users schedule tweets?" is not answered by "Post a tweet".
 */
function answerOne(question: string, knowledge: Knowledge): string {
  const { system, twist = "" } = knowledge;
  const given = assumptionReplies(knowledge);
  // A name such as "Services" is all filler, so no word of it would match.
  const bare = question.replaceAll(/^how many | are there|\?/g, "");
  const named = given.find(({ name }) => name.toLowerCase() === bare);
  if (named !== undefined) return named.text;
  const clarified = [...system.clarifications, ...openingQuestions(system, given[0]?.text ?? "")]
    .filter(({ any }) => mentioned(question, any) !== "")
    .map((clarification) => clarify(clarification, question, twist));
  const quantities = [...given, ...estimateReplies(system)];
  const scope = system.requirements.map((requirement) => confirm(requirement, question));

  const asked = topicWords(question);
  const wanted = essentialWords(asked);
  const fit = (reply: Reply): number => fractionIn(wanted, wordsOf(reply));
  const closeness = ({ name }: Reply): number => fractionIn([...topicWords(name)], asked);
  const bestOf = (replies: readonly Reply[]): Reply | undefined =>
    replies.toSorted((a, b) => fit(b) - fit(a))[0];
  // "How many" fits every count, so it does not show that the subject is the same.
  const subject = wanted.filter((word) => !QUANTITY_WORDS.has(word));
  const isOnSubject = (reply: Reply): boolean =>
    subject.length === 0 || fractionIn(subject, wordsOf(reply)) > 0.5;
  const fitting = (replies: readonly Reply[]): Reply[] =>
    replies
      .filter((reply) => fit(reply) > 0.5 && isOnSubject(reply))
      .toSorted((a, b) => closeness(b) - closeness(a));

  const wantsQuantity = wanted.some((word) => QUANTITY_WORDS.has(word));
  const derived = wantsQuantity ? [quantities, scope] : [scope, quantities];
  const best = bestOf([...clarified, ...derived.flatMap(fitting)]);
  if (best !== undefined) return best.text;
  const near = bestOf(given.filter((it) => wantsQuantity && fit(it) >= 0.5 && closeness(it) > 0));
  if (near !== undefined)
    return `The closest figure I have: ${near.text} If you need another, state an assumption.`;
  const broad = fallbackQuestions(system, given[0]?.text ?? "");
  return broad.find(({ any }) => mentioned(question, any) !== "")?.answer ?? NO_ANSWER;
}

/** Nearly every question mentions users, so they count only when it is about nothing else. */
function essentialWords(asked: ReadonlySet<string>): string[] {
  const others = [...asked].filter((word) => word !== "user");
  return others.every((word) => QUANTITY_WORDS.has(word)) ? [...asked] : others;
}

function clarify({ ask, any, answer }: Clarification, question: string, twist: string): Reply {
  const update = mentioned(twist, any) === "" ? "" : ` That was before this change: ${twist}`;
  return { text: answer + update, name: ask, covers: mentioned(question, any) };
}

function confirm(requirement: Requirement, question: string): Reply {
  const { id, text, concept } = requirement;
  return {
    text: scopeAnswer(requirement),
    name: concept.say ?? id,
    covers: `${id} ${text} ${mentioned(question, concept.any)}`,
  };
}

function assumptionReplies({ system, overrides }: Knowledge): Reply[] {
  return Object.entries(system.assumptions).map(([id, { label, value, kind }]) => ({
    text: `${label}: ${Object.hasOwn(overrides, id) ? overrides[id] : value}.`,
    name: label,
    covers: `${id} ${value} ${ASKED_WITH[kind]}`,
  }));
}

function estimateReplies({ estimates }: System): Reply[] {
  return Object.entries(estimates).map(([id, { label, kind }]) => ({
    text: `${label}: that is yours to estimate. Ask me for the figures that it depends on.`,
    name: label,
    covers: `${id} ${ASKED_WITH[kind]}`,
  }));
}

/** The words of a text that match any of the terms; "" if there are none. */
function mentioned(text: string, terms: readonly string[]): string {
  const words = splitWords(text);
  return allMentions({ text, line: 1, words }, terms)
    .flatMap(({ from, to }) => words.slice(from, to).map((word) => word.text))
    .join(" ");
}

function wordsOf({ name, covers }: Reply): Set<string> {
  return topicWords(`${name} ${covers}`);
}

function fractionIn(words: readonly string[], known: ReadonlySet<string>): number {
  return words.filter((word) => known.has(word)).length / Math.max(1, words.length);
}
