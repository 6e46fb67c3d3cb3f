import { allOf, column as columnNamed, constant, operation } from "../../model/expressions.ts";
import type { Expr, Operator } from "../../model/statement.ts";
import { findName } from "../../text/names.ts";
import { parseExpression } from "../sql/parse-sql.ts";
import { isStatusName } from "./bare-values.ts";
import { phraseAt } from "./match-phrase.ts";
import type { Span, ParseState } from "./parse-state.ts";
import { FUNCTION_WORDS, NEGATING, STORAGE_TECHNIQUES, TECHNIQUES } from "./word-lists.ts";

/** A comparison or an assignment: `status = 'free'`, `qty > 0`, or `qty -= 1`. */
export interface Comparison extends Span {
  readonly column: string;
  readonly operator: string;
  /** What follows the operator. For `qty -= 1`, it is `qty - 1`. */
  readonly value: Expr;
  /** The whole comparison. */
  readonly test: Expr;
}

/** A sequence of comparisons, and the words that join them. */
export interface ComparisonList extends Span {
  readonly comparisons: readonly Comparison[];
  readonly joints: readonly string[];
  /** All comparisons as one condition. */
  readonly test: Expr;
}

/** The alternatives that "or" joins, each with the tests that "and" joins. */
type Alternatives = Expr[][];

const WORD_OPERATORS = "is in like between";
/** The words after "is" that compare two values. */
const ORDERS: Readonly<Record<string, string>> = {
  before: "<",
  after: ">",
  "less than": "<",
  "more than": ">",
  "greater than": ">",
  "at most": "<=",
  "at least": ">=",
};
const SIGNS: readonly Operator[] = ["=", "!=", "<", "<=", ">", ">="];
const QUOTED = String.raw`'[^']*'|"[^"]*"`;
const LIST = String.raw`\((?:[^()]|\([^()]*\))*\)`;
const PARAMETER = String.raw`\?|\.{3}|…|[:$@]\w+|\{[^{}]*\}|<[\w -]+>`;
const BARE = String.raw`-?[\p{L}\p{N}_][\p{L}\p{M}\p{N}_.-]*(?<![.-])(?:${LIST})?`;
const COUNTED_TIME = String.raw`(?<=[+<>=-] ?|interval )\d+ (?:sec(?:ond)?|min(?:ute)?|hour|day|week|month|year)s?\b`;
const TERM = `(?:${QUOTED}|${LIST}|${PARAMETER}|${COUNTED_TIME}|${BARE})`;
const VALUE = valueJoinedBy("[+*/-]");
/** After SET, `||` joins two texts. In a condition, it means "or". */
const ASSIGNED_VALUE = valueJoinedBy(String.raw`(?:[+*/-]|\|\|)`);

/** Matches the rest of a sum that is compared with a bound: ` - :n ` in `stock - :n >= 0`. Captures a closing parenthesis. */
const BOUNDED_SUM = new RegExp(`^(?: ?[+*/-] ?${TERM})+([)])? ?(?=<(?!>)|>)`, "iu");

/** Matches a value: one term, or a sum. Captures the first term, and what is added. */
function valueJoinedBy(sign: string): RegExp {
  return new RegExp(`^ ?(${TERM})((?: ?${sign} ?(?:interval )?${TERM})*)`, "iu");
}

/** The comparisons that start at a token, joined by commas, "and" or "or", and grouped by parentheses. */
export function comparisonsAt(
  statement: ParseState,
  start: number,
  columns: readonly string[],
): ComparisonList | undefined {
  const comparisons: Comparison[] = [];
  const followsSet = statement.tokens.slice(0, start).some(({ stem }) => stem === "set");
  const isAssignment = followsSet && statement.is(start - 1, "set , and");
  const joints: string[] = [];
  const groups: Alternatives[] = [[[]]];
  const add = (test: Expr): void => void groups.at(-1)?.at(-1)?.push(test);
  const closeGroup = (): void => add(anyOf(groups.pop() ?? []));
  let end = start;
  for (let at = start; ; at = end + (statement.is(end + 1, "&") ? 2 : 1)) {
    let first = at;
    while (statement.stemAt(first) === "(") first += 1;
    const comparison = comparisonAt(statement, first, columns, isAssignment);
    if (comparison === undefined) break;
    comparisons.push(comparison);
    if (at > start) joints.push(statement.stemAt(at - 1));
    if (joints.at(-1) === "or") groups.at(-1)?.push([]);
    for (let open = at; open < comparison.start; open += 1) groups.push([[]]);
    add(comparison.test);
    for (end = comparison.end; groups.length > 1 && statement.stemAt(end) === ")"; end += 1)
      closeGroup();
    if (!statement.is(end, ", and or &")) break;
  }
  while (groups.length > 1) closeGroup();
  if (comparisons.length === 0) return undefined;
  return { comparisons, joints, test: anyOf(groups[0] ?? []), start, end };
}

function anyOf(alternatives: Alternatives): Expr {
  const [only, ...others] = alternatives.map(allOf);
  return only !== undefined && others.length === 0
    ? only
    : operation("or", ...alternatives.map(allOf));
}

function comparisonAt(
  statement: ParseState,
  start: number,
  columns: readonly string[],
  isAssignment: boolean,
): Comparison | undefined {
  const { tokens, text } = statement;
  const left = tokens[start];
  const isQuoted = text[(left?.start ?? 0) - 1] === "'";
  if (left?.kind !== "word" || isQuoted || !statement.isOpen(start) || NEGATING.has(left.stem))
    return undefined;
  const column = left.text.split(".").at(-1) ?? "";
  const isStatus = isStatusName(column);
  const [added = "", closing] = BOUNDED_SUM.exec(text.slice(left.end)) ?? [];
  const isKnown = isStatus || findName(columns, column) !== undefined;
  const signAt = statement.endOfText(left.end + added.length);
  // "Set TTL to 10m" is about the step, and not about a column.
  const isSetting = !isKnown && [TECHNIQUES, STORAGE_TECHNIQUES].some((it) => it.has(left.stem));
  const isSetTo = isAssignment && !isSetting && statement.is(signAt, "to");
  const spelled = isSetTo ? { operator: "=", end: signAt + 1 } : orderAt(statement, signAt);
  const sign = spelled ?? operatorAt(statement, signAt, isKnown);
  const signEnd = tokens[(sign?.end ?? 0) - 1]?.end ?? 0;
  const pattern = isAssignment ? ASSIGNED_VALUE : VALUE;
  const [whole = "", term = "", sum = ""] = pattern.exec(text.slice(signEnd)) ?? [];
  if (sign === undefined || whole === "" || !/^[\p{L}_]/u.test(column)) return undefined;
  const isWord = tokens[sign.end]?.text === term;
  if (
    isWord &&
    ((FUNCTION_WORDS.has(statement.stemAt(sign.end)) && term.toLowerCase() !== "new") ||
      term === "unchanged")
  )
    return undefined;
  const isInWords = added === "" && tokens[start + 1]?.kind === "word";
  if (isWord && isInWords && precedesValue(statement, sign.end)) return undefined;
  const end = Math.max(
    sign.end,
    tokens.findLastIndex((it) => it.start < signEnd + whole.length) + 1,
  );
  if (spelled !== undefined && !endsValue(statement, sign.end, end, signEnd + whole.length))
    return undefined;
  const { operator } = sign;
  const own =
    added === "" ? columnNamed(column) : expressionIn(left.text + added.replace(/\) ?$/, ""));
  // A seat's status may well be 'empty'.
  const amount = term === "empty" && !isStatus ? constant(null) : expressionIn(term + sum);
  const change = /^([+-])=$/.exec(operator)?.[1] as Operator | undefined;
  const value = change === undefined ? amount : operation(change, own, amount);
  const isInParentheses = closing !== undefined && statement.stemAt(start - 1) === "(";
  const span = { start: start - Number(isInParentheses), end };
  const test = testOf(operator, own, value) ?? expressionIn(statement.sourceOf(span));
  return { column, operator: change === undefined ? operator : "=", value, test, ...span };
}

/**
 * Whether a value after a spelled operator is complete. It is not in "set heldUntil to 10 minutes from now".
 * @param offset where the value ends in the text
 */
function endsValue(statement: ParseState, start: number, end: number, offset: number): boolean {
  const [last, next] = [statement.tokens[end - 1], statement.tokens[end]];
  if (statement.tokens[start]?.followsArticle === true || (last?.end ?? 0) > offset) return false;
  return (
    next === undefined ||
    next.kind === "mark" ||
    statement.is(end, "and or where only if with") ||
    phraseAt(statement.tokens, end, "write") !== undefined
  );
}

/** Undefined for the operators that only SQL's own syntax has, such as `IN (1, 2)`. */
function testOf(operator: string, left: Expr, right: Expr): Expr | undefined {
  if (operator.endsWith("in") && right.kind === "param") {
    const test = operation("in", left, right);
    return operator === "in" ? test : operation("not", test);
  }
  const isNull = right.kind === "const" && right.value === null;
  if (operator === "=" && isNull) return operation("is null", left);
  if (operator === "!=" && isNull) return operation("not", operation("is null", left));
  const op = SIGNS.find((it) => it === operator.replace("<>", "!="));
  return op && operation(op, left, right);
}

/** Parses a value as SQL does. A word that SQL has no use for, such as `in-progress` or `new`, stays a name. */
export function expressionIn(text: string): Expr {
  if (/^\p{L}[\p{L}\p{M}\p{N}_]*(?:-\p{L}+)+$/u.test(text)) return columnNamed(text);
  const isWord = /^\p{L}[\p{L}\p{M}\p{N}_]*$/u.test(text);
  return parseExpression(text) ?? (isWord ? columnNamed(text) : { kind: "unknown", text });
}

/** Whether a word is followed by another that may be the real value, as "never" is in "state is never free". */
function precedesValue({ tokens }: ParseState, at: number): boolean {
  const next = tokens[at + 1];
  if (next?.kind !== "word" || FUNCTION_WORDS.has(next.stem)) return false;
  return ["read", "write"].every((verb) => phraseAt(tokens, at + 1, verb) === undefined);
}

/** An operator such as "is before" or "is at least". */
function orderAt(statement: ParseState, at: number): { operator: string; end: number } | undefined {
  if (!statement.is(at, "is")) return undefined;
  for (const [phrase, operator] of Object.entries(ORDERS)) {
    const words = phrase.split(" ");
    if (words.every((word, n) => statement.is(at + 1 + n, word)))
      return { operator, end: at + 1 + words.length };
  }
  return undefined;
}

/** An operator in symbols or in words. "is" counts only after a known column, or before NULL or a parameter. */
function operatorAt(
  statement: ParseState,
  at: number,
  isKnownColumn: boolean,
): { operator: string; end: number } | undefined {
  const token = statement.tokens[at];
  if (token?.kind === "operator")
    return { operator: token.text === "==" ? "=" : token.text, end: at + 1 };
  if (token?.text === ":" && isKnownColumn) return { operator: "=", end: at + 1 };
  const words = ["not", "still"];
  let end = at + Number(statement.stemAt(at) === "not");
  const word = statement.stemAt(end);
  if (!statement.is(end, WORD_OPERATORS)) return undefined;
  end += words.includes(statement.stemAt(end + 1)) ? 2 : 1;
  const isNegated = statement.tokens.slice(at, end).some(({ stem }) => stem === "not");
  if (word === "is" && statement.is(end, "in") && statement.is(end + 1, ":"))
    return { operator: isNegated ? "not in" : "in", end: end + 1 };
  if (word === "is")
    return isKnownColumn || statement.is(end, "null empty :")
      ? { operator: isNegated ? "!=" : "=", end }
      : undefined;
  return word !== "in" || statement.is(end, "( :")
    ? { operator: isNegated ? `not ${word}` : word, end }
    : undefined;
}
