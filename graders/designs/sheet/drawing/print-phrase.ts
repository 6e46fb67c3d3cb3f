import type { Attributes } from "../../task/attributes.ts";
import { takeClauses } from "../phrases/take-clauses.ts";
import { printBrackets } from "../reader/brackets.ts";
import { printPart, takeValues } from "../reader/print-step.ts";
import { isAccess, verbOf } from "../reader/verb-table.ts";
import { messageIn, type MessagePart, withAttribute } from "./step-label.ts";

/** What a step does: `update drivers only if status is unchanged`. */
export function stepPhrase(verb: string, data: string, attributes: Attributes): string {
  return printPhrases([{ words: `${verb} ${data}`.trim(), pairs: Object.entries(attributes) }]);
}

/** A step's attributes as phrases, for a text that names the operation itself. One without a phrase is `name=value`. */
export function attributePhrases(attributes: Attributes): string[] {
  const left = new Map(Object.entries(attributes));
  const values = takeValues("write", left, "clause");
  const clauses = takeClauses(left).map((it) => it.replace(/^and /, ""));
  return [...values, ...clauses, ...[...left].map((pair) => printBrackets([pair]).slice(1, -1))];
}

/** The label of a sheet's line in phrases, with one more attribute on one of its parts. */
export function phraseWith(line: string, part: number, attribute: string, value: string): string {
  return printPhrases(messageIn(withAttribute(line, part, attribute, value)).parts);
}

/** A label in phrases. Only the attributes without a phrase stay in brackets. */
export function printPhrases(parts: readonly MessagePart[]): string {
  return parts.map(printWords).join(" + ");
}

function printWords({ words, pairs = [] }: MessagePart): string {
  if (pairs.length === 0) return words || "[]";
  const attributes = new Map(pairs);
  const [verb = "", ...names] = words.split(" ");
  const isOperation =
    verbOf({ text: verb })?.form === "own" && (!isAccess(verb) || names.length === 1);
  if (isOperation) return printPart({ verb, data: names.join(" "), attributes });
  const clauses = printPart({ verb: "", data: "", attributes });
  return words === "" ? clauses : `${words}${clauses.startsWith("[") ? "" : ","} ${clauses}`;
}
