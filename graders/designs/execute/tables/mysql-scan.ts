import { conjunctsOf, nodesOf } from "../../model/expressions.ts";
import type { Access, Expr } from "../../model/statement.ts";
import type { Scope } from "../values/evaluate.ts";
import type { Value } from "../values/value.ts";
import { isRepeatable, isTrue, scopeWith, storedRowsOf } from "./context.ts";
import type { Context, Examined, NamedRow } from "./context.ts";
import {
  entryColumnsOf,
  lockRange,
  rangeAround,
  refuseUnknownLocks,
  unknownLocks,
} from "./mysql-ranges.ts";
import { compareLists, compareValues } from "./order.ts";
import { bestIndexOf, columnIn, pinnedBy, pinOf, type NamedTable } from "./pinned.ts";
import { blockersOf, holdsLock, isQueued, lockRow, unlockRow } from "./row-locks.ts";
import type { Lock } from "./row-locks.ts";
import { tableOf, valuesIn, type Row } from "./schema.ts";
import { sortRows } from "./sort-rows.ts";
import { finishedOf, indexedVersionsOf, type StoredRow, type Version } from "./state.ts";

interface Scan extends NamedTable {
  readonly context: Context;
  readonly access: Access;
  readonly lock: Lock;
  readonly scope: Scope;
  readonly examined: Examined | undefined;
}

/** InnoDB's reads for writes and locks. They see the newest committed rows, whatever the snapshot sees. */
export function* scanAndLock(
  context: Context,
  access: Access,
  lock: Lock,
  scope: Scope,
  examined: Examined | undefined,
): Generator<NamedRow> {
  const table = tableOf(context.schema, access.table);
  const scan = { context, access, lock, scope, examined, table, name: access.alias ?? table.name };
  const pinned = pinnedBy(scan, access.condition?.expr, scope);
  const index = bestIndexOf(table, pinned);
  if (!index?.isUnique && !hasOnePlan(scan, index?.prefix ?? [])) return yield* scanMatches(scan);
  const prefixes = (index?.prefix ?? []).reduce<Value[][]>(
    (lists, column) => {
      const values = [...new Set(pinned[column])].filter((it) => it !== null).sort(compareValues);
      return lists.flatMap((list) => values.map((it) => [...list, it]));
    },
    [[]],
  );
  const columns = entryColumnsOf(table, index?.key);
  const found = prefixes.values().flatMap((it) => scanIndex(scan, columns, it, index?.isUnique));
  // To sort, the server first reads and locks all rows.
  if (!access.orderBy) yield* found;
  else
    yield* sortRows(
      context,
      access,
      Array.from(found, (it) => [it]),
      scope,
    ).flat();
}

/** Whether no other index, no range and no early end could serve the statement. */
function hasOnePlan(scan: Scan, prefix: readonly string[]): boolean {
  const { condition, orderBy, limit } = scan.access;
  const isLookup = (test: Expr): boolean => prefix.includes(pinOf(scan, test)?.column ?? "");
  const others = conjunctsOf(condition?.expr).filter((it) => !isLookup(it));
  const used = [...others, ...(orderBy ?? []).map((it) => it.value)]
    .flatMap(nodesOf)
    .map((it) => columnIn(scan, it));
  const isIndexed = scan.table.keys.some(({ columns }) => columns.some((it) => used.includes(it)));
  return !isIndexed && (orderBy !== undefined || limit === undefined);
}

/** Locks the entries of an index that start with some values, and from repeatable read on the gaps around them. */
function* scanIndex(
  scan: Scan,
  columns: readonly string[],
  prefix: readonly Value[],
  isUnique = false,
): Generator<NamedRow> {
  const { context, table, access, lock } = scan;
  const range = rangeAround(context, table, columns, prefix);
  const entries = storedRowsOf(context, table.name)
    .flatMap((stored) => {
      const entry = indexedVersionsOf(
        stored.enteredKeys === 0 ? { ...stored, draft: null } : stored,
      )
        .map((it) => valuesIn(it, columns))
        .find((it) => compareLists(it, prefix) === 0);
      return entry ? { stored, entry } : [];
    })
    .sort((a, b) => compareLists(a.entry, b.entry));
  const locksGaps = isRepeatable(context.transaction) && (!isUnique || entries.length === 0);
  const resumesAt = entries.findIndex(({ stored }) => isQueued(stored, context.session));
  const isTableScan = !isUnique && columns.join() === entryColumnsOf(table, undefined).join();
  let high: readonly Value[] | undefined;
  try {
    for (const [at, { stored, entry }] of entries.entries()) {
      high = entry;
      if (at < resumesAt && !holdsLock(stored, context.session)) continue;
      // Below repeatable read, `UPDATE` does not wait for a row whose committed version does not match.
      const looksFirst = !locksGaps && isTableScan && access.effect === "update";
      const isLocked = blockersOf(context, stored, lock.mode).length > 0;
      if (looksFirst && isLocked && !matches(scan, stored, stored.committed)) continue;
      yield* lockAndRead(scan, stored);
    }
    high = range.high;
  } finally {
    if (locksGaps) lockRange(context, { ...range, high });
  }
}

/** Locks the rows that every plan locks, and marks the table, since a plan may lock any other part of it too. */
function* scanMatches(scan: Scan): Generator<NamedRow> {
  const { context, table, name, access, lock, scope } = scan;
  const isOpen = context.transaction.status === "open";
  const candidates = storedRowsOf(context, table.name).flatMap((stored) => {
    const isLocked = blockersOf(context, stored, lock.mode).length > 0;
    const versions = isLocked ? indexedVersionsOf(stored) : [finishedOf(stored)];
    const row = versions.find((it) => matches(scan, stored, it));
    if (!row && isLocked && isOpen && lock.ifLocked !== "skip") throw unknownLocks(table);
    return row ? [[{ name, row, stored }] as const] : [];
  });
  if (isOpen && isRepeatable(context.transaction)) lockRange(context, { table: table.name });
  for (const [{ stored }] of sortRows(context, access, candidates, scope))
    yield* lockAndRead(scan, stored);
}

/** Below repeatable read, a row that does not match is unlocked again, unless the statement has waited for it. */
function* lockAndRead(scan: Scan, stored: StoredRow): Generator<NamedRow> {
  const { context, table, name, lock } = scan;
  const { session, transaction } = context;
  const keepsLock =
    isRepeatable(transaction) || holdsLock(stored, session) || isQueued(stored, session);
  if (!holdsLock(stored, session) && lock.ifLocked !== "skip")
    if (blockersOf(context, stored, lock.mode).length === 0) refuseUnknownLocks(context, table);
  if (!lockRow(context, stored, lock)) return;
  const row = finishedOf(stored);
  if (matches(scan, stored, row)) yield { name, row, stored };
  else if (!keepsLock) unlockRow(stored, session);
}

function matches(scan: Scan, stored: StoredRow, row: Version): row is Row {
  if (!row) return false;
  scan.examined?.set(stored, row);
  return isTrue(scan.access.condition?.expr, scopeWith(scan.scope, [{ name: scan.name, row }]));
}
