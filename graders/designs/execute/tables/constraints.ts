import type { Assignment } from "../../model/statement.ts";
import { evaluate, truthOf, type Scope } from "../values/evaluate.ts";
import type { Value } from "../values/value.ts";
import { isTrue, Rejected, scopeWith } from "./context.ts";
import { compareLists } from "./order.ts";
import { primaryKeyOf, valuesIn, type Row, type Table, type TableKey } from "./schema.ts";
import type { Version } from "./state.ts";

/** A row with all columns in their order. `generate` makes the value of a primary key that is left out. */
export function completeRow(table: Table, given: Row, scope: Scope, generate: () => Value): Row {
  const key = primaryKeyOf(table);
  const entries = table.columns.map(({ name, default: fallback }): [string, Value] => {
    if (Object.hasOwn(given, name)) return [name, given[name] ?? null];
    if (fallback) return [name, evaluate(fallback, scope)];
    return [name, key.length === 1 && key[0] === name ? generate() : null];
  });
  return Object.fromEntries(entries);
}

export function isDefault({ value }: Assignment): boolean {
  return value.kind === "unknown" && value.text.toLowerCase() === "default";
}

/** Rejects a row that breaks `NOT NULL` or a `CHECK`. A check that is unknown passes. */
export function checkRow(table: Table, row: Row, scope: Scope): void {
  const key = primaryKeyOf(table);
  if (table.columns.some((it) => row[it.name] === null && (it.isNotNull || key.includes(it.name))))
    throw new Rejected("not-null");
  const own = scopeWith(scope, [{ name: table.name, row }]);
  if (table.checks.some((it) => truthOf(evaluate(it, own)) === false)) throw new Rejected("check");
}

/** Whether a unique key forbids having both rows. */
export function isDuplicate(
  table: Table,
  key: TableKey,
  a: Row,
  b: Version,
  scope: Scope,
): boolean {
  const values = valuesIn(a, key.columns);
  if (!b || values.includes(null) || compareLists(values, valuesIn(b, key.columns)) !== 0)
    return false;
  return [a, b].every((row) =>
    isTrue(key.condition, scopeWith(scope, [{ name: table.name, row }])),
  );
}
