import { conjunctsOf } from "../../model/expressions.ts";
import type { Access, Expr } from "../../model/statement.ts";
import { evaluate } from "../values/evaluate.ts";
import { numberOf } from "../values/functions.ts";
import { isTrue, scopeWith, storedRowsOf } from "./context.ts";
import { rowOf, type Match } from "./find-rows.ts";
import { pinnedBy } from "./pinned.ts";
import { primaryKeyOf, type Row, type Schema } from "./schema.ts";
import { isCovered } from "./serializable.ts";
import { newestOf, type State, type StoredRow } from "./state.ts";

import { assigned, changeRows, insertRows, type Write } from "./write.ts";

/* Stores without transactions. Each statement is atomic, so none ever waits. */

export function writeItems(write: Write): Match[] {
  const { context, access, table } = write;
  const isInsert = access.effect === "insert" || access.effect === "replace";
  const written = isInsert
    ? insertRows({ ...write, access: asUpsert(write) })
    : [...changeRows(write), ...createMissing(write)];
  for (const stored of storedRowsOf(context, table.name))
    if (stored.draft !== undefined) setExpiry(write, stored);
  return written;
}

/** Without a condition, Cassandra's insert overwrites the columns that it names, and DynamoDB's put the whole item. */
function asUpsert({ context, access, table }: Write): Access {
  const { product } = context.schema;
  if (access.onConflict || access.effect === "replace" || product === "single-row") return access;
  // DynamoDB's SQL, PartiQL, rejects a duplicate.
  if (product === "dynamodb")
    return access.language === "sql" ? access : { ...access, effect: "replace" };
  const set = namedColumnsOf({ access, table }).map((name) => ({
    column: name,
    value: { kind: "column", name, table: "excluded" } satisfies Expr,
  }));
  return { ...access, onConflict: { columns: primaryKeyOf(table), set } };
}

/** CQL's `UPDATE` creates its row, unless it has `IF EXISTS` or an `IF` that is false of missing values. */
function createMissing(write: Write): Match[] {
  const { context, access, table, scope } = write;
  const { effect, language, condition, isCompareAndSet, set } = access;
  if (context.schema.product !== "cassandra" || effect !== "update" || language !== "sql")
    return [];
  const key = primaryKeyOf(table);
  if (isCompareAndSet && conjunctsOf(condition?.expr).length === key.length) return [];
  const pinned = pinnedBy({ table, name: table.name }, condition?.expr, scope);
  const where = Object.fromEntries(key.map((it) => [it, pinned[it] ?? []]));
  const rows = storedRowsOf(context, table.name);
  if (rows.some(({ committed }) => committed && isCovered(committed, where))) return [];
  const columns = table.columns.map((it) => it.name);
  // A counter that was never written counts from zero.
  const isCounter = (name: string): boolean =>
    set.some(({ column, value }) => column === name && value.kind === "op" && !isCompareAndSet);
  const values = columns.map((it) => where[it]?.[0] ?? (isCounter(it) ? 0 : null));
  const empty = [{ name: table.name, row: rowOf(columns, values) }];
  if (!isTrue(condition?.expr, scopeWith(scope, empty))) return [];
  const row = assigned(write, set, empty);
  // Such a row exists only while one of its other columns has a value.
  rows.push({ committed: null, owner: context.session, draft: row, expiresAt: { "": 0 } });
  return [[{ name: table.name, row }]];
}

/** Cassandra's TTL is for each written column. DynamoDB can take days to delete an expired item, so none expires. */
function setExpiry(write: Write, stored: StoredRow): void {
  const { context, access, table, scope } = write;
  const { product } = context.schema;
  const { expiry, effect } = access;
  if (product === "dynamodb" || expiry?.kind === "keep") return;
  const isUpdate = effect === "update";
  const key = primaryKeyOf(table);
  const cells = product === "cassandra" ? namedColumnsOf(write) : [];
  const hasRow = !isUpdate || (product === "single-row" && expiry !== undefined);
  const expiresAt = { ...stored.expiresAt };
  for (const name of [...cells.filter((it) => !key.includes(it)), ...(hasRow ? [""] : [])]) {
    if (expiry?.kind === "at") expiresAt[name] = numberOf(evaluate(expiry.time, scope));
    else if (expiry?.kind === "after")
      expiresAt[name] = scope.nowSeconds + numberOf(evaluate(expiry.seconds, scope));
    else delete expiresAt[name];
  }
  stored.expiresAt = expiresAt;
}

function namedColumnsOf({ access, table }: Pick<Write, "access" | "table">): string[] {
  return access.effect === "replace"
    ? table.columns.map((it) => it.name)
    : access.set.map(({ column }, at) => column || (table.columns[at]?.name ?? ""));
}

/** Removes the values and rows whose time has come. */
export function expire(schema: Schema, state: State, nowSeconds: number): void {
  for (const table of schema.tables) {
    for (const stored of state.rows[table.name] ?? []) {
      if (!stored.expiresAt) continue;
      const times = Object.entries(stored.expiresAt);
      const due = times.filter(([, at]) => at <= nowSeconds).map(([name]) => name);
      const cells = Object.entries(newestOf(stored) ?? {});
      const row: Row = Object.fromEntries(
        cells.map(([name, it]) => [name, due.includes(name) ? null : it]),
      );
      const hasCell =
        schema.product === "cassandra" &&
        cells.some(([name]) => row[name] !== null && !primaryKeyOf(table).includes(name));
      stored.committed = due.includes("") && !hasCell ? null : row;
      stored.expiresAt = Object.fromEntries(times.filter(([it]) => !it || !due.includes(it)));
    }
  }
}
