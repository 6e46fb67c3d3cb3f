import {
  type ColumnValue,
  readColumnValues,
  storeColumnValues,
  UNKNOWN_VALUE,
} from "../../task/column-values.ts";
import { findName } from "../../text/names.ts";
import { conditionValue } from "./brackets.ts";
import { type ComparisonList, comparisonsAt, constantIn, isKeyName } from "./read-comparisons.ts";
import type { Span, Statement } from "./statement.ts";
import {
  FUNCTION_WORDS,
  NEGATING,
  STATUS_COLUMNS,
  STORAGE_TECHNIQUES,
  TECHNIQUES,
} from "./word-lists.ts";

/* Reads the values that a step sets and compares: SET, VALUES and WHERE. */

/** A clause about values, and how to apply it to its statement. */
export interface ValueClause extends Span {
  readonly apply: () => void;
}

/** The words before a condition on the row, longest first. */
const CONDITION_STARTS = [["only", "if"], ["only", "when"], ["only", "wher"], ["wher"], ["if"]];
const VERSION_COLUMN = /version|revision/i;

/** The clause about values that starts at a token of a read, a write or a delete. */
export function valuesAt(
  statement: Statement,
  at: number,
  operation: string,
  columns: readonly string[],
): ValueClause | undefined {
  const start = CONDITION_STARTS.find((words) =>
    words.every((word, n) => statement.stemAt(at + n) === word),
  );
  if (start !== undefined) {
    // A read's "if" is a branch, and not a filter.
    const list =
      operation === "read" && !start.includes("wher")
        ? undefined
        : comparisonsAt(statement, at + start.length, columns);
    return (
      list && {
        start: at,
        end: list.end,
        apply: () => applyCondition(statement, { ...list, start: at }, list.start, operation),
      }
    );
  }
  if (operation === "delete") return undefined;
  const isSet = operation === "write" && statement.stemAt(at) === "set";
  const list = comparisonsAt(statement, at + Number(isSet), columns);
  if (list !== undefined && !list.hasOr && statement.stemAt(at) !== "(")
    return assignments(statement, { ...list, start: at }, operation, isSet ? undefined : columns);
  return operation === "write"
    ? (insertedValues(statement, at) ?? statusInWords(statement, at, columns))
    : undefined;
}

/** Equalities are stored by value. Any other condition is stored as text, and guards a write that changes its column. */
function applyCondition(
  statement: Statement,
  list: ComparisonList,
  firstComparison: number,
  operation: string,
): void {
  const equal = list.hasOr ? [] : list.comparisons.filter(({ operator }) => operator === "=");
  const others = list.comparisons.filter((it) => !equal.includes(it));
  addValues(statement, "where", equal);
  const texts = list.hasOr ? [{ start: firstComparison, end: list.end }] : others;
  const condition = texts.map((it) => conditionValue(sourceOf(statement, it))).join(" and ");
  const earlier = statement.attributes.get("if");
  if (others.length > 0)
    statement.attributes.set(
      "if",
      earlier === undefined ? condition : `${earlier} and ${condition}`,
    );
  const changed = readColumnValues(statement.attributes.get("set")).map(({ column }) => column);
  const guarded = others.find(
    ({ column }) =>
      !isKeyName(column) && (changed.length === 0 || findName(changed, column) !== undefined),
  );
  const isGuard =
    operation !== "read" && guarded !== undefined && !statement.attributes.has("guard");
  if (isGuard)
    statement.state(
      [
        ["guard", "state"],
        ["column", guarded.column],
      ],
      list,
    );
  statement.read(list.start, list.end);
}

/** A span's text, with the characters of its last value that make no token, such as `...`. */
function sourceOf(statement: Statement, span: Span): string {
  const from = statement.tokens[span.start]?.start ?? 0;
  return statement.text.slice(from, statement.tokens[span.end]?.start).replace(/[ .]+$/, "");
}

/**
 * After SET, all comparisons count. Without SET, only those of known columns do, since `score=12` may be any argument.
 * @param columns undefined after SET
 */
function assignments(
  statement: Statement,
  list: ComparisonList,
  operation: string,
  columns: readonly string[] | undefined,
): ValueClause | undefined {
  const { comparisons } = list;
  const isSetting = ({ start }: Span): boolean =>
    [TECHNIQUES, STORAGE_TECHNIQUES].some((it) => it.has(statement.stemAt(start)));
  const firstOther = comparisons.findIndex(
    (it) => !["=", "+="].includes(it.operator) || (columns !== undefined && isSetting(it)),
  );
  const own = firstOther < 0 ? comparisons : comparisons.slice(0, firstOther);
  const end = own.at(-1)?.end;
  if (end === undefined) return undefined;
  const apply = (): void => {
    const counted = own.filter(
      ({ column, operator, start }) =>
        columns === undefined ||
        operator === "+=" ||
        STATUS_COLUMNS.has(statement.stemAt(start)) ||
        findName(columns, column) !== undefined,
    );
    addValues(statement, operation === "read" ? "where" : "set", counted);
    // A version that counts up is bookkeeping, and does not make the write an increment.
    const adds = counted.some(
      ({ column, operator }) => operator === "+=" && !VERSION_COLUMN.test(column),
    );
    if (adds && operation === "write") statement.attributes.set("mode", "add");
    for (const { start, end: last } of counted) statement.read(start, last);
    if (columns === undefined) statement.read(list.start, end);
    else statement.ignore(list.start, end);
  };
  return { start: list.start, end, apply };
}

/** `(id, status) VALUES (?, 'new')`. Without VALUES, or with lists of different lengths, no value is known. */
function insertedValues(statement: Statement, start: number): ValueClause | undefined {
  const { tokens, text } = statement;
  const [whole = "", names = "", values = ""] =
    /^(?:\(([^()]*)\) ?)?values ?\(((?:[^()]|\([^()]*\))*)\)/i.exec(
      text.slice(tokens[start]?.start),
    ) ?? [];
  if (whole === "") return undefined;
  const end =
    tokens.findLastIndex((it) => it.start < (tokens[start]?.start ?? 0) + whole.length) + 1;
  const [columns = [], terms = []] = [names, values].map((list) =>
    list.split(",").map((it) => it.trim()),
  );
  const isPaired =
    columns.length === terms.length && columns.every((it) => /^[\p{L}_]\w*$/u.test(it));
  const apply = (): void => {
    if (!isPaired) return statement.ignore(start, end);
    addValues(
      statement,
      "set",
      columns.map((column, at) => ({ column, value: constantIn(terms[at] ?? "", false) })),
    );
    statement.read(start, end);
  };
  return { start, end, apply };
}

/** "with status sent", "status to SOLD", and "as sent" if the table has a column `sent` or a status. */
function statusInWords(
  statement: Statement,
  start: number,
  columns: readonly string[],
): ValueClause | undefined {
  let at = start + Number(["with", "set"].includes(statement.stemAt(start)));
  const isAs = statement.stemAt(start) === "as";
  if (!isAs && !STATUS_COLUMNS.has(statement.stemAt(at))) return undefined;
  const named = statement.tokens[at]?.text.toLowerCase();
  at += ["to", "→", "->"].includes(statement.stemAt(at + 1)) ? 2 : 1;
  const [word, next] = statement.tokens.slice(at, at + 2);
  if (word?.kind !== "word" || word.followsArticle || NEGATING.has(word.stem)) return undefined;
  // In "status moves from …", the word is a verb.
  const isLast =
    next === undefined ||
    next.kind === "mark" ||
    (FUNCTION_WORDS.has(next.stem) && !["from", "to"].includes(next.stem));
  if (!isLast || (FUNCTION_WORDS.has(word.stem) && word.stem !== "new")) return undefined;
  const flag = isAs ? findName(columns, word.text) : undefined;
  const isMark = statement.tokens.some(({ stem }) => stem === "mark");
  const column = isAs ? (flag ?? columns.find((it) => /^stat(?:us|e)$/i.test(it))) : named;
  const value = flag === undefined ? constantIn(word.text, true) : "true";
  if (column === undefined || value === UNKNOWN_VALUE || (isAs && !isMark)) return undefined;
  const apply = (): void => {
    addValues(statement, "set", [{ column, value }]);
    statement.read(start, at + 1);
  };
  return { start, end: at + 1, apply };
}

function addValues(
  { attributes }: Statement,
  name: "set" | "where",
  values: readonly ColumnValue[],
): void {
  const all = [...readColumnValues(attributes.get(name)), ...values];
  if (all.length > 0) attributes.set(name, storeColumnValues(all));
}
