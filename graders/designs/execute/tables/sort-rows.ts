import { nodesOf } from "../../model/expressions.ts";
import type { Access, Expr } from "../../model/statement.ts";
import { evaluate, type Scope } from "../values/evaluate.ts";
import { CannotRun, type Value } from "../values/value.ts";
import { scopeWith, type Context, type NamedRow } from "./context.ts";
import { compareValues } from "./order.ts";

export const AGGREGATES = ["count", "sum", "min", "max", "avg"];

export function isAggregate({ returns = [], groupBy, having }: Access): boolean {
  const isCall = (it: Expr): boolean => it.kind === "call" && AGGREGATES.includes(it.name);
  return Boolean(groupBy ?? having) || returns.some(({ value }) => nodesOf(value).some(isCall));
}

/** Applies `ORDER BY` to rows, unless it is meant for their groups. Ties stay in the order of the primary key. */
export function sortRows<Rows extends readonly NamedRow[]>(
  context: Context,
  access: Access,
  matches: readonly Rows[],
  scope: Scope,
): readonly Rows[] {
  return access.orderBy && !isAggregate(access)
    ? sortBy(context, access, matches, (it) => scopeWith(scope, it))
    : matches;
}

export function sortBy<Item>(
  { isMysql }: Context,
  access: Access,
  items: readonly Item[],
  scopeOf: (item: Item) => Scope,
): Item[] {
  const { orderBy = [] } = access;
  // NULL is the least value in MySQL, and the greatest in PostgreSQL.
  const ascending = (a: Value, b: Value): number =>
    compareValues(a, b) * (!isMysql && (a === null || b === null) ? -1 : 1);
  const valuesOf = (item: Item): Value[] =>
    orderBy.map(({ value }) => evaluate(selected(access, value), scopeOf(item)));
  return items
    .map((item) => ({ item, values: valuesOf(item) }))
    .sort((a, b) =>
      orderBy.reduce(
        (order, { isDescending }, at) =>
          order || ascending(a.values[at] ?? null, b.values[at] ?? null) * (isDescending ? -1 : 1),
        0,
      ),
    )
    .map(({ item }) => item);
}

/** The selected value that an alias or a position stands for, or else the expression itself. */
export function selected({ returns = [] }: Access, expr: Expr): Expr {
  const found = returns.find(({ as }, at) =>
    expr.kind === "const"
      ? expr.value === at + 1
      : expr.kind === "column" && expr.table === undefined && expr.name === as,
  );
  return found?.value ?? expr;
}

/** Applies `OFFSET` and `LIMIT`, and asks for no row after the last. */
export function limited<Item>(
  { offset, limit }: Access,
  items: Iterable<Item>,
  scope: Scope,
): IteratorObject<Item> {
  const countOf = (it: Expr | undefined, otherwise: number): number => {
    const count = Number((it && evaluate(it, scope)) ?? otherwise);
    if (count >= 0) return count;
    throw new CannotRun(`LIMIT ${count}`);
  };
  return Iterator.from(items).drop(countOf(offset, 0)).take(countOf(limit, Infinity));
}
