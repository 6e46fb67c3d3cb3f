import { attributeOf } from "../../designs/problem/further-attributes.ts";
import { asSentence } from "../../designs/text/phrases.ts";
import { takeValues } from "../../designs/syntax/writer/print-values.ts";
import { unescaped } from "../../designs/syntax/reader/unescaped.ts";
import { type Clause, CLAUSES } from "./clause-table.ts";
import type { Action, StepDifference } from "./step-differences.ts";

/** One clause of a step, other than its verb and its target, with its display text. */
export interface Detail {
  readonly clause: Clause;
  readonly text: string;
  /**
   * Set if the detail is an answer to a question. It cannot be joined as a phrase, so this
   * sentence is shown after the step.
   */
  readonly sentence?: string;
}

export const JOINED: Detail = {
  clause: { name: "One transaction with the previous step", attribute: "commit" },
  text: "in one transaction with the previous step",
};

/** The preposition between a verb and its target box, for verbs that do not use "to". An empty string means none. */
const PREPOSITIONS: Readonly<Record<string, string>> = { call: "", ack: "" };

/**
 * Formats a step's verb and target: `read tweets in Tweets DB`, or `send to Kafka`. If
 * `blank` is given, it replaces the names of the table and the box.
 */
export function actionText(action: Action, blank?: string, verb = action.own?.verb ?? ""): string {
  const { own, place } = action;
  if (own === undefined) return unescaped(place.at.text);
  const { from, to } = place.at;
  const { part } = own;
  if (verb === "work") return `work ${blank ?? part.data}`.trim();
  if (hasTable(action))
    return `${verb} ${blank ?? part.data} in ${blank ?? (from === to ? "its memory" : to)}`;
  return [verb, PREPOSITIONS[verb] ?? "to", blank ?? to].filter(Boolean).join(" ");
}

/** Returns a short name that identifies a step within its request: `read tweets`. */
export function actionName(action: Action): string {
  return hasTable(action) ? `${action.own?.verb} ${action.own?.part.data}` : actionText(action);
}

function hasTable({ own }: Action): boolean {
  return ["read", "write", "delete"].includes(own?.part.verb ?? "");
}

/** Formats a whole step: its verb, its target and all of its details. */
export function actionSentence(action: Action): string {
  return withDetails([actionText(action)], detailsOf(action));
}

/** Joins phrases and a step's details with commas. Answers to questions follow as separate sentences. */
export function withDetails(phrases: readonly string[], details: readonly Detail[]): string {
  const clauses = details.flatMap(({ text, sentence }) => (sentence === undefined ? text : []));
  const answers = details.flatMap(({ sentence }) => sentence ?? []);
  const start = [...phrases, ...clauses].join(", ");
  return [start, answers.join(" ")].filter(Boolean).join(". ");
}

/** Lists a step's details: everything that it states other than its verb and its target. */
export function detailsOf({ own, isJoined, place }: Action): Detail[] {
  if (own === undefined) return [];
  const details: Detail[] = [];
  const { verb, attributes, statement, check } = own.part;
  for (const text of takeValues(verb, new Map(attributes), "clause", statement)) {
    const attribute = text.startsWith("set") ? "set" : "where";
    details.push({ clause: { name: attribute, attribute }, text });
  }
  if (check !== undefined)
    details.push({ clause: { name: "Check", attribute: "check" }, text: check });
  for (const { clause, text } of own.clauses) {
    // Skip an answer to a question that the design problem does not ask anymore, since it has no display text.
    const { task } = place.subject;
    const asked = attributeOf(task, clause.attribute);
    if (text === undefined || (!CLAUSES.includes(clause) && asked === undefined)) continue;
    // An answer to a problem-specific question makes sense alone. A generic answer such as "None
    // of them" needs its question in front.
    const isOwn = Object.hasOwn({ ...task.questions, ...task.logic }, clause.attribute);
    const sentence = asSentence(isOwn ? text : `${asked?.ask} ${text}`);
    const isAnswer = Object.values(asked?.choices ?? {}).includes(text);
    details.push({ clause, text, ...(isAnswer && { sentence }) });
  }
  return isJoined ? [...details, JOINED] : details;
}

/**
 * Compares a step with its earlier version. Returns the details that are new or changed, and
 * those that were removed without a replacement.
 */
export function changedDetails({ action, was }: StepDifference): {
  readonly added: Detail[];
  readonly dropped: Detail[];
} {
  const [old, now] = [was ? detailsOf(was) : [], detailsOf(action)];
  return {
    added: now.filter(({ text }) => old.every((it) => it.text !== text)),
    dropped: old.filter(({ clause }) =>
      now.every((it) => it.clause.attribute !== clause.attribute),
    ),
  };
}

/** Whether a changed step calls a different box than before. Always false for a `work` step, which runs in its own box. */
export function hasNewTarget({ action, was }: StepDifference): boolean {
  return action.own?.verb !== "work" && was?.place.at.to !== action.place.at.to;
}
