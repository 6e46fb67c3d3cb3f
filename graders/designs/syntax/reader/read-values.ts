import { allOf, constant } from "../../model/expressions.ts";
import { directionOf } from "../../model/rival-outcome.ts";
import { findName } from "../../text/names.ts";
import { isStatusName, isStatusValue } from "./bare-values.ts";
import type { Clause } from "./clause.ts";
import { type Comparison, comparisonsAt, expressionIn } from "./read-comparisons.ts";
import { whereAt } from "./read-where.ts";
import type { ParseState } from "./parse-state.ts";
import { FUNCTION_WORDS, NEGATING, STORAGE_TECHNIQUES, TECHNIQUES } from "./word-lists.ts";

/** `(id, status) VALUES (?, 'new')`. Captures the columns, if there are any, and the values. */
const INSERTED = /^(?:\(([^()]*)\) ?)?values ?\(((?:[^()]|\([^()]*\))*)\)/i;

/**
 * Parses a clause about a row's values that starts at a token: a `where` condition,
 * assignments, inserted values or a new status.
 */
export function valuesAt(
  statement: ParseState,
  at: number,
  operation: string,
  columns: readonly string[],
): Clause | undefined {
  const where = whereAt(statement, at, operation, columns);
  if (where !== undefined || operation === "delete") return where;
  const assigned = assignmentsAt(statement, at, operation, columns);
  if (assigned !== undefined || operation === "read") return assigned;
  return insertedValuesAt(statement, at) ?? statusAt(statement, at, columns);
}

/**
 * Parses `SET a = 1, b = 2`. Without SET, only known columns and values of the request count, since
 * `score=12` may be any argument. In a read, the pairs are filters instead of assignments.
 */
function assignmentsAt(
  statement: ParseState,
  start: number,
  operation: string,
  columns: readonly string[],
): Clause | undefined {
  const hasSet = operation === "write" && statement.is(start, "set");
  if (!hasSet && followsWhereNot(statement, start)) return undefined;
  const list = statement.is(start, "(")
    ? undefined
    : comparisonsAt(statement, start + Number(hasSet), columns);
  const isSetting = (it: Comparison): boolean =>
    [TECHNIQUES, STORAGE_TECHNIQUES].some((words) => words.has(statement.stemAt(it.start)));
  const assigned: Comparison[] = [];
  for (const it of list?.joints.includes("or") === false ? list.comparisons : []) {
    if (it.operator !== "=" || (!hasSet && isSetting(it))) break;
    assigned.push(it);
  }
  const end = assigned.at(-1)?.end;
  if (end === undefined) return undefined;
  const isColumn = (it: Comparison): boolean =>
    directionOf(it) !== 0 ||
    isStatusName(it.column) ||
    findName(columns, it.column) !== undefined ||
    / :\p{L}/u.test(statement.sourceOf(it));
  const continuesSet = operation === "write" && followsAssignment(statement, start);
  const counted = hasSet || continuesSet ? assigned : assigned.filter(isColumn);
  const apply = (): void => {
    if (operation === "write")
      statement.assignments.push(...counted.map(({ column, value }) => ({ column, value })));
    else if (counted.length > 0) {
      const expr = allOf(counted.map(({ test }) => test));
      statement.conditions.push({ expr, text: statement.sourceOf({ start, end }) });
    }
    for (const it of assigned) if (!counted.includes(it)) statement.ignore(it.start, it.end);
  };
  return { start, end, kind: hasSet || counted.length === 0 ? "phrase" : "bare-values", apply };
}

/** Whether a token directly follows `SET a = 1,`, where the SQL parser has stopped before a value in plain words. */
function followsAssignment(statement: ParseState, at: number): boolean {
  const before = statement.textOf({ start: 0, end: at });
  return !statement.isOpen(at - 2) && /\bset (?!.*\bwhere\b).*=.*,$/i.test(before);
}

/** Whether a token follows an unparsed NOT in a `where` clause. A comparison there is still part of the condition. */
function followsWhereNot(statement: ParseState, end: number): boolean {
  const start = statement.tokens.findIndex((_, at) => statement.is(at, "where"));
  return start >= 0 && statement.openIn({ start, end }).some((at) => statement.is(at, "not"));
}

/**
 * Parses `(columns) VALUES (values)`. The clause is ignored if it has no column list, or if
 * the two lists differ in length.
 */
function insertedValuesAt(statement: ParseState, start: number): Clause | undefined {
  const from = statement.tokens[start]?.start ?? 0;
  const [whole, names = "", values = ""] = INSERTED.exec(statement.text.slice(from)) ?? [];
  if (whole === undefined) return undefined;
  const end = statement.endOfText(from + whole.length);
  const [columns = [], terms = []] = [names, values].map((list) =>
    list.split(",").map((it) => it.trim()),
  );
  const isPaired =
    columns.length === terms.length && columns.every((it) => /^[\p{L}_]\w*$/u.test(it));
  const pairs = columns.map((column, at) => ({
    column,
    value: expressionIn(terms[at] ?? ""),
  }));
  const apply = (): void =>
    isPaired ? void statement.assignments.push(...pairs) : statement.ignore(start, end);
  return { start, end, kind: "phrase", apply };
}

/**
 * Parses a new status: "with status sent" or "status to SOLD". Also parses "mark … as sent"
 * if the table has a column `sent` or a status column.
 */
function statusAt(
  statement: ParseState,
  start: number,
  columns: readonly string[],
): Clause | undefined {
  const keyword = start + Number(statement.is(start, "with set"));
  const isMarked = statement.is(start, "as") && statement.is(statement.headAt, "mark");
  if (!isMarked && !statement.is(keyword, "status state")) return undefined;
  const at = keyword + (statement.is(keyword + 1, "to → ->") ? 2 : 1);
  const word = isLastValue(statement, at) ? (statement.tokens[at]?.text ?? "") : "";
  const flag = isMarked ? findName(columns, word) : undefined;
  const column = isMarked
    ? (flag ?? columns.find(isStatusName))
    : statement.tokens[keyword]?.text.toLowerCase();
  if (column === undefined || !isStatusValue(word)) return undefined;
  const value = constant(flag === undefined ? word : true);
  return {
    start,
    end: at + 1,
    kind: "bare-values",
    apply: () => void statement.assignments.push({ column, value }),
  };
}

/** Whether a word can be a value that ends its clause. In "status moves from …", "moves" is a verb and not a value. */
function isLastValue(statement: ParseState, at: number): boolean {
  const [word, next] = statement.tokens.slice(at, at + 2);
  if (word?.kind !== "word" || word.followsArticle || NEGATING.has(word.stem)) return false;
  if (FUNCTION_WORDS.has(word.stem) && !statement.is(at, "new")) return false;
  if (next === undefined || next.kind === "mark") return true;
  return FUNCTION_WORDS.has(next.stem) && !statement.is(at + 1, "from to");
}
