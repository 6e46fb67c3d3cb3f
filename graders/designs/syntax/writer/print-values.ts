import type { Access, Expr, Script } from "../../model/statement.ts";
import { type ColumnValue, readColumnValues, UNKNOWN_VALUE } from "../../problem/column-values.ts";
import { outlineOf } from "../reader/find-code.ts";
import { attributesOf } from "../reader/statement-attributes.ts";
import { printExpr } from "../sql/print-expr.ts";

/**
 * Where to print a free-text condition (the attribute `if`): inside the `where` clause, or
 * as a separate `if "…"` clause.
 */
export type ConditionPlace = "where" | "clause";

const UNQUOTED = /^(?:-?\d+(?:\.\d+)?|true|false|null)$/;
const KEYWORD_OR_QUOTED = /'[^']*'|\b(?:AND|OR|NOT|IS|NULL|IN|TRUE|FALSE|BETWEEN|LIKE)\b/g;

/**
 * Returns the `set` and `where` clauses, and removes their attributes from `left`.
 * @param statement has the values that the attributes only know as `?`. It is used where it agrees with them.
 */
export function takeValues(
  verb: string,
  left: Map<string, string>,
  place: ConditionPlace,
  statement?: Access | Script,
): string[] {
  const own = statement?.kind === "access" && !statement.command ? statement : undefined;
  const assigned = verb === "write" ? takeAssignments(left, own) : [];
  const conditions = takeConditions(left, place, own);
  return [
    ...(assigned.length > 0 ? [`set ${assigned.join(", ")}`] : []),
    ...(conditions.length > 0 ? [`where ${conditions.join(" and ")}`] : []),
  ];
}

function takeAssignments(left: Map<string, string>, own: Access | undefined): string[] {
  const stored = readColumnValues(left.get("set"));
  if (stored.length === 0) return [];
  const isKnown = own?.set.length === stored.length && attributesOf(own).set === left.get("set");
  left.delete("set");
  return isKnown
    ? own.set.map(({ column, value }) => `${column} = ${inLowercase(value)}`)
    : stored.map((it) => printComparison(it, "="));
}

function takeConditions(
  left: Map<string, string>,
  place: ConditionPlace,
  own: Access | undefined,
): string[] {
  const derived = own && attributesOf(own);
  const isKnown = derived?.where === left.get("where") && derived?.if === left.get("if");
  const whole = isKnown ? own?.condition?.expr : undefined;
  const conditions = readColumnValues(left.get("where")).map((it) => printComparison(it, "is"));
  if (conditions.length > 0) left.delete("where");
  if (place === "where" || (whole !== undefined && left.has("if"))) {
    const condition = left.get("if") ?? "";
    const needsParentheses = conditions.length > 0 && / or /i.test(outlineOf(condition));
    conditions.push(needsParentheses ? `(${condition})` : condition);
    const implied = left.get("guard") === "state" ? ["if", "guard", "column"] : ["if"];
    for (const name of implied) left.delete(name);
  }
  return whole === undefined ? conditions : [inLowercase(whole)];
}

export function inLowercase(expr: Expr): string {
  return printExpr(expr).replace(KEYWORD_OR_QUOTED, (it) =>
    it.startsWith("'") ? it : it.toLowerCase(),
  );
}

function printComparison({ column, value }: ColumnValue, beforeNull: string): string {
  if (value === "null") return `${column} ${beforeNull} null`;
  return value === UNKNOWN_VALUE || UNQUOTED.test(value)
    ? `${column} = ${value}`
    : `${column} = '${value}'`;
}
