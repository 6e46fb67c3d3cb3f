import type { Attributes } from "../../problem/attributes.ts";
import { takeAllClauses, takeClauses } from "../phrases/take-clauses.ts";
import { printBrackets } from "../reader/brackets.ts";
import { printPart } from "../writer/print-step.ts";
import { takeValues } from "../writer/print-values.ts";
import { isAccess, verbOf } from "../reader/verb-table.ts";
import type { MessagePart } from "./step-label.ts";

/** Formats a step as a phrase: `update drivers only if status is unchanged`. */
export function stepPhrase(verb: string, data: string, attributes: Attributes): string {
  return printPhrases([{ words: `${verb} ${data}`.trim(), pairs: Object.entries(attributes) }]);
}

/** Formats a step's attributes as phrases, without its verb and data. */
export function attributePhrases(attributes: Attributes): string[] {
  const left = new Map(Object.entries(attributes));
  const values = takeValues("write", left, "clause");
  return [...values, ...takeAllClauses(left).map((it) => it.replace(/^and /, ""))];
}

/** Formats a label with its attributes as phrases. Only attributes that have no phrase stay in brackets. */
export function printPhrases(parts: readonly MessagePart[]): string {
  return parts.map(printWords).join(" + ");
}

function printWords({ words, pairs = [] }: MessagePart): string {
  if (pairs.length === 0) return words || "[]";
  const attributes = new Map(pairs);
  const [verb = "", ...names] = words.split(" ");
  const { form, attributes: implied = {} } = verbOf({ text: verb }) ?? {};
  // Only brackets can override what a verb such as `SETNX` states. A phrase would contradict it.
  if (pairs.some(([name, value]) => (implied[name] ?? value) !== value))
    return `${words} ${printBrackets(pairs)}`;
  const unphrased = withoutPhrase(attributes);
  for (const name of unphrased.keys()) attributes.delete(name);
  const isOperation = form === "own" && (!isAccess(verb) || names.length === 1);
  const phrased = isOperation
    ? printPart({ verb, data: names.join(" "), attributes })
    : [words, printPart({ verb: "", data: "", attributes })].filter(Boolean).join(", ");
  return unphrased.size === 0 ? phrased : `${phrased} ${printBrackets([...unphrased])}`.trim();
}

function withoutPhrase(attributes: ReadonlyMap<string, string>): Map<string, string> {
  const left = new Map(attributes);
  takeValues(
    "write",
    left,
    attributes.get("guard") === "state" && left.has("if") ? "where" : "clause",
  );
  takeClauses(left);
  left.delete("if");
  return left;
}
