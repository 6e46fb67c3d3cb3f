import { phraseAt } from "./match-phrase.ts";
import { readLaterCondition } from "./read-conditions.ts";
import { type ValueClause, valuesAt } from "./read-values.ts";
import type { Statement } from "./statement.ts";
import { isAccess } from "./verb-table.ts";
import { CONDITIONS, NEGATING, REASONS, TIMED } from "./word-lists.ts";

/** What the label of a response can say. In "429, retry after 5s", the words are only its content. */
const REPLY_ATTRIBUTES = new Set(["ttl", "browser", "route"]);

/**
 * Reads the phrases, values and conditions among the open tokens. The longest reading at a token wins.
 * @param verb the operation, or `call` or `reply` for a label without one
 */
export function readClauses(statement: Statement, verb: string, columns: readonly string[]): void {
  const clauses: ValueClause[] = [];
  const isTaken = (at: number): boolean =>
    clauses.some(({ start, end }) => start <= at && at < end);
  for (const at of statement.openIn()) {
    if (!statement.isOpen(at) || isTaken(at) || ignoreReason(statement, at)) continue;
    const clause = clauseAt(statement, at, verb, columns);
    if (clause !== undefined) clauses.push(clause);
    else if (verb !== "reply") readLaterCondition(statement, at, verb);
  }
  // A negation, a hedge or a question mark beside a clause could reverse that clause.
  const isHedge = (at: number): boolean =>
    !isTaken(at) && (NEGATING.has(statement.stemAt(at)) || statement.stemAt(at) === "?");
  for (const clause of clauses) {
    const start = statement.clauseAround(clause.start).start;
    const end = statement.clauseAround(clause.end - 1).end;
    const open = statement.openIn({ start, end });
    // In "retry after 5s" or "expires every hour", the time belongs to the word before it.
    const before = clause.start - 1;
    const hasOwner =
      ["after", "every"].includes(statement.stemAt(clause.start)) &&
      open.includes(before) &&
      !isTaken(before) &&
      TIMED.has(statement.stemAt(before));
    if (open.some(isHedge) || hasOwner) statement.doubt("words", { start: open[0] ?? start, end });
    else if (statement.isAllOpen(clause)) clause.apply();
  }
}

function clauseAt(
  statement: Statement,
  start: number,
  verb: string,
  columns: readonly string[],
): ValueClause | undefined {
  const phrase = phraseAt(statement.tokens, start, verb);
  const values = isAccess(verb) ? valuesAt(statement, start, verb, columns) : undefined;
  const end = phrase?.end ?? start;
  // After an article, a single word is a noun: "the daily report".
  const isNoun = end === start + 1 && statement.tokens[start]?.followsArticle === true;
  if (
    phrase === undefined ||
    isNoun ||
    end < (values?.end ?? 0) ||
    !statement.isAllOpen({ start, end })
  )
    return values;
  if (isAdjective(statement, start, end, verb)) return values;
  if (verb === "reply" && !phrase.pairs.some(([name]) => REPLY_ATTRIBUTES.has(name)))
    return undefined;
  return { start, end, apply: () => statement.state(phrase.pairs, { start, end }) };
}

/** "daily" in "read daily totals" and "async" in "start async job" describe the noun, and not the step. */
function isAdjective(statement: Statement, start: number, end: number, verb: string): boolean {
  const next = statement.tokens[end];
  const isPeriod = ["daily", "hourly", "nightly"].includes(statement.stemAt(start));
  if (!isPeriod || next?.kind !== "word" || !statement.isOpen(end)) return false;
  return !CONDITIONS.has(next.stem) && phraseAt(statement.tokens, end, verb) === undefined;
}

function ignoreReason(statement: Statement, at: number): boolean {
  const isReason = REASONS.some((stems) =>
    stems.every((stem, n) => statement.stemAt(at + n) === stem),
  );
  if (isReason) statement.ignore(at, statement.clauseAround(at).end);
  return isReason;
}
