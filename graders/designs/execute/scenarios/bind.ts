import { constant, operation } from "../../model/expressions.ts";
import type { Access, Expr } from "../../model/statement.ts";
import { type Change, expressionsIn, mapAccess, mapExpr } from "../compile/map-expressions.ts";
import { nameKey } from "../compile/program.ts";
import { evaluate, type Scope } from "../values/evaluate.ts";
import type { Value } from "../values/value.ts";
import { Undecided } from "./undecided.ts";
import type { Process } from "./world.ts";

/* Puts a call's values in the place of the names in its statements. */

type Known = Pick<Process, "given" | "read">;

const COUNTS: ReadonlySet<string> = new Set(["count", "cardinality", "array_length", "len"]);

export function valuesOf({ given, read }: Known, name: string): readonly Value[] {
  const key = nameKey(name);
  return (
    (Object.hasOwn(given, key) ? given[key] : Object.hasOwn(read, key) ? read[key] : undefined) ??
    []
  );
}

/** @param rowIndex the row whose values a check is evaluated on. Without it, a name must have a single value. */
export function binder(known: Known, rowIndex?: number): Change {
  return (expr, { isListItem }) => {
    const [list] = expr.kind === "call" && COUNTS.has(expr.name) ? expr.args : [];
    if (list?.kind === "param") return constant(valuesOf(known, list.name).length);
    if (expr.kind === "cast" && expr.value.kind === "param" && isListItem === true)
      return operation("row", ...valuesOf(known, expr.value.name).map(constant));
    if (expr.kind !== "param") return undefined;
    const values = valuesOf(known, expr.name);
    if (isListItem === true)
      return operation("row", ...(values.length === 0 ? [null] : values).map(constant));
    if (values.length > 1 && rowIndex === undefined)
      throw new Undecided({ rule: "name-has-several-values", params: { name: expr.name } });
    return constant(values[values.length > 1 ? (rowIndex ?? 0) : 0] ?? null);
  };
}

export function bindStatement(statement: Access, known: Known): Access {
  return mapAccess(statement, binder(known));
}

/** The scope of a check, in which a bare name is a value that was read. */
export function checkScope({ read }: Known, nowSeconds: number, rowIndex = 0): Scope {
  const column = (name: string): Value => {
    const values = valuesOf({ given: {}, read }, name);
    return values[values.length > 1 ? rowIndex : 0] ?? null;
  };
  return { nowSeconds, column, isApplicationCode: true };
}

export function valueIn(expr: Expr, known: Known, nowSeconds: number, rowIndex?: number): Value {
  return evaluate(mapExpr(expr, binder(known, rowIndex)), checkScope(known, nowSeconds, rowIndex));
}

/** How many rows a check is evaluated on. */
export function rowCountOf(expr: Expr, known: Known): number {
  const counts = expressionsIn(expr).map(({ expr: it, place }) => {
    if (it.kind === "column") return valuesOf({ given: {}, read: known.read }, it.name).length;
    return it.kind === "param" && !place.isListItem && !Object.hasOwn(known.given, nameKey(it.name))
      ? valuesOf(known, it.name).length
      : 1;
  });
  return Math.max(1, ...counts);
}

/** How many rows a statement names, as with `WHERE seatID IN (:seatIds)`. At least 1. */
export function rowsNamedBy({ condition }: Access, known: Known): number {
  const lists = condition === undefined ? [] : expressionsIn(condition.expr);
  const items = lists.flatMap(({ expr, place }) =>
    expr.kind === "param" && place.isListItem && place.queries.length === 0
      ? [new Set(valuesOf(known, expr.name)).size]
      : [],
  );
  return Math.max(1, ...items);
}
