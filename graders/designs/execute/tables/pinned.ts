import { conjunctsOf, nodesOf, withoutCasts } from "../../model/expressions.ts";
import type { Expr } from "../../model/statement.ts";
import { evaluate, type Scope } from "../values/evaluate.ts";
import type { Value } from "../values/value.ts";
import type { Table, TableKey } from "./schema.ts";
import type { Pinned } from "./state.ts";

/** A table under the name that a statement gives it. */
export interface NamedTable {
  readonly table: Table;
  readonly name: string;
}

/** The table's column that an expression is, if it is one. */
export function columnIn({ table, name }: NamedTable, expr: Expr): string | undefined {
  if (expr.kind !== "column" || (expr.table ?? name) !== name) return undefined;
  return table.columns.some((it) => it.name === expr.name) ? expr.name : undefined;
}

/** The column that `id = 1` or `id IN (1, 2)` limits to values that are known without the row. */
export function pinOf(own: NamedTable, test: Expr): { column: string; items: Expr[] } | undefined {
  if (test.kind !== "op" || (test.op !== "=" && test.op !== "in")) return undefined;
  const isKnown = (item: Expr): boolean =>
    nodesOf(item).every((it) => it.kind !== "query" && columnIn(own, it) === undefined);
  const [first, ...rest] = test.op === "=" ? test.args.toSorted(byIsKnown) : test.args;
  const column = first && columnIn(own, first);
  if (column === undefined || !rest.every(isKnown)) return undefined;
  const items = rest.flatMap((item) => {
    const list = withoutCasts(item);
    return list.kind === "op" && list.op === "row" ? list.args : item;
  });
  return { column, items };

  function byIsKnown(a: Expr, b: Expr): number {
    return Number(isKnown(a)) - Number(isKnown(b));
  }
}

/** The values that an index could look up for a condition. */
export function pinnedBy(own: NamedTable, condition: Expr | undefined, scope: Scope): Pinned {
  const pinned: Record<string, Value[]> = {};
  for (const test of conjunctsOf(condition)) {
    const pin = pinOf(own, test);
    if (pin) pinned[pin.column] ??= pin.items.map((it) => evaluate(it, scope));
  }
  return pinned;
}

/** The index that serves a lookup best, with its leading columns that the lookup uses. */
export function bestIndexOf(
  table: Table,
  pinned: Pinned,
): { key: TableKey; prefix: readonly string[]; isUnique: boolean } | undefined {
  return table.keys
    .map((key) => {
      const end = key.columns.findIndex((it) => !Object.hasOwn(pinned, it));
      const prefix = end < 0 ? key.columns : key.columns.slice(0, end);
      return { key, prefix, isUnique: end < 0 && key.kind !== "index" };
    })
    .filter(({ prefix }) => prefix.length > 0)
    .sort(
      (a, b) => Number(b.isUnique) - Number(a.isUnique) || b.prefix.length - a.prefix.length,
    )[0];
}
