import { outlineOf } from "../reader/find-code.ts";
import { type Range, spliced } from "./label-ranges.ts";
import {
  type Comparison,
  comparisonOf,
  comparisonsIn,
  printTests,
  readComparison,
  readTests,
  splitOutside,
  type Test,
} from "./written-tests.ts";

/* Reads and changes the `SET`, `VALUES` and `WHERE` of a statement. All its other characters stay. */

export type ValueClause = "set" | "where";

/** What can follow each clause. `IF` is CQL's condition. */
const ENDS = {
  set: /\s+(?:where|(?<!distinct )from|returning|order|limit|if|on conflict|on duplicate)\b|$/i,
  where: /\s+(?:group|having|order|limit|offset|returning|for|lock|union|if|on conflict)\b|$/i,
};
/** Matches the outline of an insert of one row, and captures its columns and its values. */
const INSERTED = /^(?:insert|replace|upsert) [^(]*\((_*)\) ?values ?\((_*)\)(?! ?,)/di;

export function assignmentsIn(sql: string): Comparison[] {
  const lists = insertedLists(sql)?.map((it) => splitOutside(textAt(sql, it), /,/g));
  if (lists === undefined)
    return splitOutside(textAt(sql, clauseIn(sql, "set")), /,/g).map(readComparison);
  const [columns = [], values = []] = lists;
  return columns.map((column, at) => comparisonOf(column, "=", values[at] ?? "?"));
}

export function testsIn(sql: string): readonly Test[] {
  return readTests(textAt(sql, clauseIn(sql, "where")));
}

export function withValues(sql: string, keyword: ValueClause, tests: readonly Test[]): string {
  const items = comparisonsIn(tests);
  const [columns, values] = (keyword === "set" && insertedLists(sql)) || [];
  if (columns !== undefined && values !== undefined) {
    if (items.length === 0)
      return sql.slice(0, columns.start - 1).trim() + sql.slice(values.end + 1);
    const withRow = spliced(sql, values, items.map((it) => it.value).join(", "));
    return spliced(withRow, columns, items.map((it) => it.column).join(", "));
  }
  const isInCapitals = /^[A-Z]{2}/.test(sql);
  const list =
    keyword === "set" ? items.map((it) => it.text).join(", ") : printTests(tests, isInCapitals);
  const { head, end } = clauseIn(sql, keyword);
  const clause = ` ${isInCapitals ? keyword.toUpperCase() : keyword} ${list}`;
  return spliced(sql, { start: head, end }, list === "" ? "" : clause);
}

/** Where a clause stands, or would stand. `head` is the offset of the space before its keyword. */
function clauseIn(sql: string, keyword: ValueClause): Range & { readonly head: number } {
  const outline = outlineOf(sql);
  const found = new RegExp(String.raw`\s+${keyword}\s+`, "i").exec(outline);
  const head = found?.index ?? outline.search(ENDS[keyword]);
  const start = head + (found?.[0].length ?? 0);
  return { head, start, end: start + outline.slice(start).search(ENDS[keyword]) };
}

function insertedLists(sql: string): Range[] | undefined {
  const lists = INSERTED.exec(outlineOf(sql))?.indices?.slice(1);
  return lists?.map(([start, end] = [0, 0]) => ({ start, end }));
}

function textAt(sql: string, { start, end }: Range): string {
  return sql.slice(start, end);
}
