import type { Clause } from "./clause.ts";
import type { ParseState } from "./parse-state.ts";
import { comparisonsAt } from "./read-comparisons.ts";

/**
 * Parses the conditions on a step's row that start at a token. They follow `where` or, in a
 * write or a delete, also "if" or "only if".
 */
export function whereAt(
  statement: ParseState,
  start: number,
  verb: string,
  columns: readonly string[],
): Clause | undefined {
  const isOnly = statement.is(start, "only");
  const keyword = start + Number(isOnly);
  // In a read, "if" decides whether the step runs. It does not filter rows.
  const keywords = verb === "read" ? "where" : isOnly ? "where if when" : "where if";
  const list = statement.is(keyword, keywords)
    ? comparisonsAt(statement, keyword + 1, columns)
    : undefined;
  if (list === undefined || statement.is(keyword - 1, "stop retry")) return undefined;
  const isClaimed = verb !== "read" && (isOnly || statement.is(keyword, "if"));
  const text = statement.sourceOf(list);
  // In "a, b or c", the comma may mean either "and" or "or".
  const isUnclear = list.joints.includes(",") && list.joints.includes("or");
  const expr = isUnclear ? ({ kind: "unknown", text } as const) : list.test;
  const apply = (): void => void statement.conditions.push({ expr, text, isClaimed });
  return { start, end: list.end, kind: "where", apply };
}
