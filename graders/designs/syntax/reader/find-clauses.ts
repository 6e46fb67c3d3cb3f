import { isTiming } from "../phrases/timing-phrases.ts";
import type { Clause } from "./clause.ts";
import { phraseAt } from "./match-phrase.ts";
import { readCheck } from "./read-check.ts";
import { conditionAt } from "./read-conditions.ts";
import { valuesAt } from "./read-values.ts";
import type { ParseState } from "./parse-state.ts";
import { isAccess } from "./verb-table.ts";
import { CONDITIONS, REASONS } from "./word-lists.ts";

/**
 * The only attributes that the label of a response can set. Other phrases, as in "429, retry
 * after 5s", just describe the response's content.
 */
const REPLY_ATTRIBUTES = new Set(["ttl", "browser", "route"]);

/**
 * Finds the phrases, values and conditions among the unparsed tokens, and marks their tokens
 * as read. If several clauses start at a token, the longest wins.
 * @param verb the operation, or `call` or `reply` for a label without one
 */
export function findClauses(
  statement: ParseState,
  verb: string,
  columns: readonly string[],
): Clause[] {
  if (verb !== "reply") readCheck(statement, verb, columns);
  const clauses: Clause[] = [];
  for (const at of statement.openIn()) {
    if (!statement.isOpen(at) || ignoreReason(statement, at)) continue;
    const phrase = phraseClauseAt(statement, at, verb);
    const values = isAccess(verb) ? valuesAt(statement, at, verb, columns) : undefined;
    const longest = (phrase?.end ?? 0) >= (values?.end ?? 0) ? phrase : values;
    const clause = longest ?? (verb === "reply" ? undefined : conditionAt(statement, at, verb));
    if (clause === undefined) continue;
    statement.read(clause.start, clause.end);
    clauses.push(clause);
  }
  return clauses;
}

function phraseClauseAt(statement: ParseState, start: number, verb: string): Clause | undefined {
  const phrase = phraseAt(statement.tokens, start, verb);
  if (phrase === undefined) return undefined;
  const span = { start, end: phrase.end };
  // An answer overrides the words before it, as brackets do.
  const override = (): void => {
    for (const [name, value] of phrase.pairs) statement.attributes.set(name, value);
  };
  if (statement.tokens[start]?.kind === "answer")
    return { ...span, kind: "phrase", apply: override };
  const names = phrase.pairs.map(([name]) => name);
  if (!statement.isAllOpen(span) || isPartOfName(statement, start, phrase.end, verb))
    return undefined;
  if (verb === "reply" && !names.some((name) => REPLY_ATTRIBUTES.has(name))) return undefined;
  const isWhen = names.some((name) => name === "after" || isTiming(name));
  const kind = isWhen ? "timing" : phrase.endsInSlot ? "open-ended" : "phrase";
  return { ...span, kind, names, apply: () => statement.state(phrase.pairs, span) };
}

/**
 * Whether words that match a phrase only describe a noun, as in "the async job" or "read
 * daily totals". They then do not say when the step runs.
 */
function isPartOfName(statement: ParseState, start: number, end: number, verb: string): boolean {
  if (end === start + 1 && statement.tokens[start]?.followsArticle === true) return true;
  // In `GET link (cache miss)`, "cache miss" is the step's result, not a condition for running it.
  if (start > 0 && statement.is(start, "cache") && statement.is(start + 1, "miss")) return true;
  const next = statement.tokens[end];
  // "And go on to the payment" says nothing about a conflict.
  if (end === start + 3 && statement.is(start + 1, "go")) return next?.kind === "word";
  if (!statement.is(start, "daily hourly nightly") || next?.kind !== "word") return false;
  return !CONDITIONS.has(next.stem) && phraseAt(statement.tokens, end, verb) === undefined;
}

function ignoreReason(statement: ParseState, at: number): boolean {
  const isReason = REASONS.some((stems) =>
    stems.every((stem, n) => statement.stemAt(at + n) === stem),
  );
  if (isReason) statement.ignore(at, statement.clauseAround(at).end);
  return isReason;
}
