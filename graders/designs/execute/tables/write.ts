import type { Access, Assignment, OnConflict } from "../../model/statement.ts";
import { evaluate, type Scope } from "../values/evaluate.ts";
import { CannotRun, type Value } from "../values/value.ts";
import { checkRow, completeRow, isDefault } from "./constraints.ts";
import { isRepeatable, isTrue, nextNumber, Rejected, scopeWith, storedRowsOf } from "./context.ts";
import type { Examined, NamedRow, Relation } from "./context.ts";
import { findRows, hasChanged, rowOf, type Match } from "./find-rows.ts";
import { isPassed, lockRow, WRITE_LOCK } from "./row-locks.ts";
import { indexesOf, primaryKeyOf, type Row, type Table, type TableKey } from "./schema.ts";
import { limited } from "./sort-rows.ts";
import { newestOf, versionsIn, type StoredRow } from "./state.ts";
import { addRow, findDuplicate, storeVersion, type Target } from "./store-row.ts";

export interface Write extends Target {
  readonly access: Access;
  readonly examined: Examined | undefined;
  readonly select: (query: Access) => Relation;
}

/** Runs `UPDATE` or `DELETE`, and returns the rows for `RETURNING`. */
export function changeRows(write: Write): Match[] {
  const { context, access, scope, table } = write;
  const isDelete = access.effect === "delete";
  const found = findRows(context, {
    ...write,
    lock: { ...WRITE_LOCK, of: [access.alias ?? table.name] },
    // PostgreSQL checks the new row before it waits for the lock of the old one.
    beforeLock: (match) => isDelete || assigned(write, access.set, match),
  });
  const changed: Match[] = [];
  for (const match of limited(access, found, scope)) {
    const [own, ...others] = match;
    // A join can find a row twice.
    if (!own?.stored || own.stored.draft !== undefined) continue;
    const row = isDelete ? null : assigned(write, access.set, match);
    if (!context.isMysql || !isSame(row, own.row)) storeVersion(write, own.stored, row);
    changed.push([{ ...own, row: row ?? own.row }, ...others]);
  }
  return changed;
}

/** Runs `INSERT` or `REPLACE`, and returns the rows for `RETURNING`. */
export function insertRows(write: Write): Match[] {
  const { access, table } = write;
  return givenRows(write).flatMap((given, at) => {
    const row = insertRow(write, newRow(write, given), `${table.name} ${at}`);
    return row ? [[{ name: access.alias ?? table.name, row }]] : [];
  });
}

function givenRows({ access, table, scope, select }: Write): Row[] {
  const { set, furtherRows = [], source } = access;
  // Without a list of columns, the values are in the table's order.
  const columns = table.columns.map((it) => it.name);
  if (source) {
    const { columns: selected, rows } = select(source);
    const named = selected.map((_, at) => set[at]?.column || (columns[at] ?? ""));
    return rows.map((it) => rowOf(named, it));
  }
  return [set, ...furtherRows].map((assignments) =>
    Object.fromEntries(
      assignments.flatMap((it, at) =>
        isDefault(it) ? [] : [[it.column || columns[at], evaluate(it.value, scope)]],
      ),
    ),
  );
}

export function newRow({ context, table, scope }: Target, given: Row): Row {
  return completeRow(table, given, scope, (): Value => {
    const [key = ""] = primaryKeyOf(table);
    const used = storedRowsOf(context, table.name).flatMap((it) => versionsIn(it));
    return nextNumber(context, table.name, Math.max(0, ...used.map((it) => Number(it[key]) || 0)));
  });
}

/** Returns the row as it is stored, or undefined if the statement leaves it out. */
function insertRow(write: Write, row: Row, label: string): Row | undefined {
  const { context, access, table, scope, examined } = write;
  const onConflict = access.effect === "replace" ? replacing(table) : access.onConflict;
  const keepsRow = onConflict?.set.length === 0;
  if (isPassed(context, label, false)) return undefined;
  try {
    checkRow(table, row, scope);
  } catch (error) {
    // MySQL's `INSERT IGNORE` goes on here, and its `ON DUPLICATE KEY UPDATE id = id` fails. Both parse alike.
    throw context.isMysql && keepsRow ? new CannotRun("INSERT IGNORE") : error;
  }
  const mode = onConflict && !keepsRow ? "update" : "share";
  // PostgreSQL looks for a conflict first. MySQL tries to insert, and acts on a duplicate in any key.
  let stored: StoredRow | undefined;
  for (const key of onConflict && !context.isMysql ? arbitersOf(table, onConflict) : [])
    stored ??= findDuplicate(write, key, row, mode);
  const canAct = stored !== undefined || context.isMysql;
  stored ??= addRow(write, row, mode);
  if (!stored) return row;
  if (!onConflict || !canAct) throw new Rejected("duplicate");
  if (!keepsRow) lockRow(context, stored, WRITE_LOCK);
  if (!context.isMysql) {
    if (isRepeatable(context.transaction) && hasChanged(context, stored))
      throw new Rejected("serialization");
    if (!keepsRow && stored.draft !== undefined)
      throw new CannotRun("ON CONFLICT DO UPDATE of one row twice");
  }
  const old = newestOf(stored) ?? row;
  const match = [
    { name: access.alias ?? table.name, row: old },
    { name: "excluded", row },
  ];
  examined?.set(stored, old);
  if (isPassed(context, label, keepsRow)) return undefined;
  if (!isTrue(onConflict.condition?.expr, scopeWith(scope, match))) return undefined;
  const updated = assigned(write, onConflict.set, match);
  if (context.isMysql && isSame(updated, old)) return access.effect === "replace" ? old : undefined;
  storeVersion(write, stored, updated);
  return updated;
}

/** The unique keys on which `ON CONFLICT` acts. A partial index counts only if the statement has its `WHERE`. */
export function arbitersOf(table: Table, { columns, indexCondition }: OnConflict): TableKey[] {
  return indexesOf(table)
    .filter((key) => key.kind !== "index")
    .filter(
      (key) =>
        columns.length === 0 ||
        (key.columns.length === columns.length &&
          key.columns.every((it) => columns.includes(it)) &&
          (!key.condition || indexCondition)),
    );
}

function replacing(table: Table): OnConflict {
  const set = table.columns.map(({ name }): Assignment => ({
    column: name,
    value: { kind: "column", name, table: "excluded" },
  }));
  return { columns: primaryKeyOf(table), set };
}

/** The first row of a match after `SET`. In MySQL, each assignment sees the earlier ones. */
export function assigned(
  { context, table, scope }: Target,
  set: readonly Assignment[],
  [own = { name: "", row: {} }, ...others]: readonly NamedRow[],
): Row {
  const row = { ...own.row };
  const seen: Scope = scopeWith(scope, [context.isMysql ? { ...own, row } : own, ...others]);
  for (const it of set) {
    const value = isDefault(it)
      ? table.columns.find(({ name }) => name === it.column)?.default
      : it.value;
    row[it.column] = value ? evaluate(value, seen) : null;
  }
  checkRow(table, row, scope);
  return row;
}

function isSame(a: Row | null, b: Row): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
