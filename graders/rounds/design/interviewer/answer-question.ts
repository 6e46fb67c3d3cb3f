import type { Overrides } from "../../../designs/task/assumption-values.ts";
import type { Clarification } from "../../../designs/task/interview-parts.ts";
import type { Requirement, System } from "../../../designs/task/system.ts";

import type { Kind } from "../../../designs/quantity/dimension.ts";
import { scopeAnswer } from "../../../designs/render/scope-answer.ts";
import type { Session } from "../session.ts";
import { replyToProposal } from "./answer-proposal.ts";
import { fallbackQuestions, openingQuestions } from "./opening-questions.ts";
import { opensQuestion, sentencesOf } from "./read-command.ts";
import { topicWords, mentioned } from "./topic-words.ts";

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
const NEXT_QUESTION =
  /(?:[?,] (?:and )?| and )(?=(?:who|what|how|which|do|does|is|are|can|should) )/i;

/** "Does that sound right?" asks about the sentences before it. */
const CONFIRMATION =
  /^(?:(?:does|is|would|how does) (?:that|this|it)(?: all)? |(?:are )?you |am i )?(?:sounds? |seems? |looks? |be |makes? )?(?:right|good|ok|okay|fine|fair|correct|reasonable|sense|sound|work|agreed?|enough|anything else|missing anything)(?: (?:to|for|with) (?:you|that))?\W*$/;
/** No figure answers such a question, however many of its words the figure's label has. */
const YES_OR_NO = /^(?:do|does|can|should|must|will) (?!we (?:know|have)|you (?:know|have|tell))/;
/** The largest case and the usual one have different figures, and neither answers for the other. */
const EXTREME =
  /\b(?:(?:larg|bigg|busi|hott|long)est|celebrit\w+|viral|max|maximum|at most|most[- ](?:popular|followed|common)|(?:a|very) (?:big|large|huge|popular))\b/i;
const USUAL = /\b(?:average|typical|usual|normal)/i;
/** An answer is found by its own words only if it has this many of the question's, and this share. */
const QUOTED = { words: 3, share: 0.7 };
const FIGURE = /\d|\b(?:two|three|four|five|six|ten|hundred|thousand|million)\b/i;
const BOTH_COUNTS = /^how many (\w+) and (\w+)\b/;

/** What the interviewer says to a line. */
export interface Answer {
  readonly text: string;
  /** False if a question in the line got no answer, or a figure that may be another one. */
  readonly isComplete: boolean;
}

export function knowledgeOf({ system, overrides, change }: Session): Knowledge {
  return { system, overrides, twist: change?.say };
}

export function answerQuestion(typed: string, knowledge: Knowledge): string {
  return answerLine(typed, knowledge).text;
}

/** Answers each question in a line, and the requirements that the line proposes. */
export function answerLine(typed: string, knowledge: Knowledge): Answer {
  // Otherwise "URLs" would be split like a name in camel case.
  const line = typed.toLowerCase();
  const isScripted = knowledge.system.clarifications.some(({ ask }) => ask.toLowerCase() === line);
  const sentences = isScripted ? [typed] : sentencesOf(typed);
  const rest = sentences.filter((it) => !CONFIRMATION.test(it.toLowerCase()));
  const isProposal = (it: string): boolean =>
    !opensQuestion(it) && (sentences.length > 1 ? !it.endsWith("?") : /^(?:i|we|let)\b/i.test(it));
  const proposed = isScripted ? "" : rest.filter(isProposal).join(" ");
  const agreed = proposed === "" ? undefined : replyToProposal(proposed, knowledge);
  const asked = rest.filter((it) => isScripted || !isProposal(it));
  // A statement that touches no requirement may still name a figure: "I assume 100M users. OK?"
  const questions = agreed === undefined && asked.length === 0 ? rest : asked;
  const answers = questions.flatMap((it) => answerSentence(it, knowledge, isScripted));
  const found = answers.flatMap(({ answer }) => answer ?? []);
  const texts = [...new Set([agreed ?? [], found.map(({ text }) => text)].flat())];
  if (texts.length === 0) return { text: NO_ANSWER, isComplete: false };
  const open = answers.filter(({ answer }) => answer === undefined);
  const admissions = open.map(
    ({ question }) => `I have no answer to "${question}". State an assumption and go on.`,
  );
  return {
    text: [...texts, ...admissions].join("\n\n"),
    isComplete: open.length === 0 && found.every(({ isComplete }) => isComplete),
  };
}

/** A sentence may hold several questions. If none of those has an answer, it is tried whole. */
function answerSentence(
  sentence: string,
  knowledge: Knowledge,
  isWhole: boolean,
): { readonly question: string; readonly answer: Answer | undefined }[] {
  const answered = (question: string): ReturnType<typeof answerSentence>[number] => {
    const words = question
      .toLowerCase()
      .replace(/(?<=\b(?:assume|say) )[\d.,]+ ?[kmb]?\b/, "how many");
    return {
      question,
      answer: answerOne(BARE_HOW_MUCH.test(words) ? "what scale?" : words, knowledge),
    };
  };
  const lower = sentence.toLowerCase();
  const both =
    BOTH_COUNTS.test(lower) &&
    ["$1", "$2"].map((it) => lower.replace(BOTH_COUNTS, `how many ${it}`));
  const parts = isWhole ? [] : (both || sentence.split(NEXT_QUESTION)).map(answered);
  const isAnswered = parts.length > 1 && parts.some(({ answer }) => answer !== undefined);
  return isAnswered ? parts : [answered(sentence)];
}

/**
 * Answers a clarifying question from the definition by matching words. A requirement or number must
 * cover most of the question: "Can users schedule tweets?" is not answered by "Post a tweet".
 */
function answerOne(question: string, knowledge: Knowledge): Answer | undefined {
  const { system, twist = "" } = knowledge;
  const given = assumptionReplies(knowledge);
  // A name such as "Services" is all filler, so no word of it would match.
  const bare = question.replaceAll(/^how many | are there|\?/g, "");
  const named = given.find(({ name }) => name.toLowerCase() === bare);
  if (named !== undefined) return { text: named.text, isComplete: true };
  const clarified = [...system.clarifications, ...openingQuestions(system, given[0]?.text ?? "")]
    .filter(({ any }) => mentioned(question, any) !== "")
    .map((clarification) => clarify(clarification, question, twist));
  // "How many drivers?" is not answered by "Rides per driver".
  const [counted] = topicWords(/\bhow many (\w+)/.exec(question)?.[1] ?? "");
  const isNamed = ({ name }: Reply): boolean =>
    topicWords(name.split(" per ")[0] ?? "").has(counted ?? "");
  const isCounted = (reply: Reply): boolean =>
    isSameCase(question, reply.name) &&
    (isNamed(reply) || !topicWords(reply.name).has(counted ?? ""));
  const quantities = [...given, ...estimateReplies(system)].filter(isCounted);
  const scope = system.requirements.map((requirement) => confirm(requirement, question, system));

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
  const derived = wantsQuantity
    ? [quantities, scope.filter(({ text }) => counted === undefined || FIGURE.test(text))]
    : [scope, YES_OR_NO.test(question) ? [] : quantities];
  const best = bestOf([...clarified, ...derived.flatMap(fitting)]);
  const overlap = ({ name, covers, text }: Reply): number =>
    fractionIn(subject, topicWords(`${name} ${covers} ${text}`));
  const [quoted] = system.clarifications
    .map((it) => clarify(it, question, twist))
    .filter((it) => overlap(it) >= Math.max(QUOTED.share, QUOTED.words / subject.length))
    .toSorted((a, b) => overlap(b) - overlap(a));
  if (
    quoted !== undefined &&
    (best === undefined || (fit(best) <= 0.5 && overlap(quoted) > overlap(best)))
  )
    return { text: quoted.text, isComplete: true };
  // "How many people" is a keyword of group sizes, but says nothing about the subject.
  const isStray = best !== undefined && subject.length > 1 && overlap(best) === 0 && wantsQuantity;
  if (best !== undefined && !isStray) {
    if (quantities.includes(best) && fit(best) < 1)
      return given.includes(best) ? closestFigure(best) : { text: best.text, isComplete: false };
    // One keyword in a longer question may be there by chance.
    const isLoose = subject.length > 2 && overlap(best) < 0.5;
    const lacksFigure = EXTREME.test(question) && fit(best) < 1 && !FIGURE.test(best.text);
    return clarified.includes(best) && (isLoose || lacksFigure)
      ? {
          text: `I may have no answer to that. The closest question that I can answer is “${best.name}” ${best.text}`,
          isComplete: false,
        }
      : { text: best.text, isComplete: true };
  }
  const [near] = given
    .filter((it) => isCounted(it) && wantsQuantity && fit(it) >= 0.5 && closeness(it) > 0)
    .toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)) || fit(b) - fit(a));
  if (near !== undefined) return closestFigure(near);
  const broad = fallbackQuestions(system, given[0]?.text ?? "");
  const text = broad.find(({ any }) => mentioned(question, any) !== "")?.answer;
  return text === undefined ? undefined : { text, isComplete: true };
}

function closestFigure({ text }: Reply): Answer {
  return {
    text: `The closest figure I have: ${text} If you need another, state an assumption.`,
    isComplete: false,
  };
}

function isSameCase(question: string, label: string): boolean {
  if (EXTREME.test(question)) return EXTREME.test(label) || /peak/i.test(label);
  return !(USUAL.test(question) && EXTREME.test(label));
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

function confirm(requirement: Requirement, question: string, { design }: System): Reply {
  const { id, text, concept, neededBy = id } = requirement;
  const isOptional =
    design?.coreRequests?.includes(neededBy) === false && neededBy in design.requests;
  return {
    text:
      scopeAnswer(requirement) +
      (isOptional ? " In a mock round, it is optional to draw that." : ""),
    name: concept.say ?? id,
    covers: `${id} ${text} ${mentioned(question, concept.any)}`,
  };
}

function assumptionReplies({ system, overrides }: Knowledge): Reply[] {
  return Object.entries(system.assumptions).map(([id, { label, value, kind }]) => ({
    text: `${label}: ${Object.hasOwn(overrides, id) ? overrides[id] : value}.`,
    name: label,
    covers: `${id} ${value} ${ASKED_WITH[kind]} ${EXTREME.test(label) ? "largest most popular" : ""}`,
  }));
}

function estimateReplies({ estimates }: System): Reply[] {
  return Object.entries(estimates).map(([id, { label, kind }]) => ({
    text: `${label}: that is yours to estimate. Ask me for the figures that it depends on.`,
    name: label,
    covers: `${id} ${ASKED_WITH[kind]}`,
  }));
}

function wordsOf({ name, covers }: Reply): Set<string> {
  return topicWords(`${name} ${covers}`);
}

function fractionIn(words: readonly string[], known: ReadonlySet<string>): number {
  return words.filter((word) => known.has(word)).length / Math.max(1, words.length);
}
