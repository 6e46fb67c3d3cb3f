import { conditionValue } from "./brackets.ts";
import { phraseAt } from "./match-phrase.ts";
import type { Span, Statement } from "./statement.ts";
import { ASKING, CONDITIONS, FAILING, MISSING, NEGATING } from "./word-lists.ts";

/* Reads the conditions that decide whether a whole step runs. */

const ENDS_OPENING = new Set([",", ":", "→", "->", "then"]);

/** Reads the condition before a statement: "if out of stock, …". A phrase such as "if not cached" is left to the phrases. */
export function readOpeningCondition(statement: Statement): void {
  const { tokens } = statement;
  const end = tokens.findIndex(({ stem, depth }) => depth === 0 && ENDS_OPENING.has(stem));
  if (end < 2 || !CONDITIONS.has(statement.stemAt(0))) return;
  const isQuoted = statement.text.startsWith('if "');
  if (isQuoted || (phraseAt(tokens, 0, "call")?.end ?? 0) >= end) return;
  readBranch(statement, { start: 0, end });
  statement.read(end);
}

/** Reads a condition that follows the operation, to the end of its clause. Returns whether one starts at the token. */
export function readLaterCondition(statement: Statement, at: number, operation: string): boolean {
  const first = at + Number(statement.stemAt(at) === "only");
  if (!CONDITIONS.has(statement.stemAt(first))) return false;
  // In "check if the seat is free", the step asks the question, and does not depend on its answer.
  if (ASKING.has(statement.stemAt(at - 1))) {
    statement.ignore(at);
    return false;
  }
  const quoteStart = (statement.tokens[first]?.end ?? 0) + 1;
  const [quoted, words = ""] = /^"([^"]+)"/.exec(statement.text.slice(quoteStart)) ?? [];
  if (quoted !== undefined && statement.stemAt(first) === "if") {
    const end =
      statement.tokens.findLastIndex(({ start }) => start < quoteStart + quoted.length) + 1;
    statement.state([["if", conditionValue(words)]], { start: at, end });
    return true;
  }
  const span = { start: at, end: statement.clauseAround(at).end };
  if (span.end === first + 1) return false;
  // At a write, the condition may be the write's own, which guards against a race, or an earlier check, which does not.
  const mayBeGuard =
    (operation === "write" || operation === "delete") && !isFailure(statement, span);
  if (mayBeGuard || swallowsOperation(statement, span)) statement.doubt("condition", span);
  else readBranch(statement, span);
  return true;
}

/** Without a comma, nothing tells where an opening condition ends. */
function swallowsOperation(statement: Statement, span: Span): boolean {
  return !statement.isAllOpen(span);
}

function readBranch(statement: Statement, span: Span): void {
  const stems = stemsIn(statement, span);
  const words = statement.textOf(span).replace(/^(?:only )?if /i, "");
  if (isFailure(statement, span)) statement.state([["branch", "failure"]], span);
  else if (stems.some((stem) => MISSING.has(stem))) statement.doubt("condition", span);
  else statement.state([["if", conditionValue(words)]], span);
}

function isFailure(statement: Statement, span: Span): boolean {
  const stems = stemsIn(statement, span);
  const isNegated = stems.some((stem) => stem === "unless" || NEGATING.has(stem));
  return !isNegated && FAILING.has(stems.at(-1) ?? "");
}

function stemsIn({ tokens }: Statement, { start, end }: Span): string[] {
  return tokens.slice(start, end).map(({ stem }) => stem);
}
