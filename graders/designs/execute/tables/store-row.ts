import type { Scope } from "../values/evaluate.ts";
import { isDuplicate } from "./constraints.ts";
import { Blocked, Rejected, storedRowsOf, type Context } from "./context.ts";
import { indexOf, lockDuplicate, undoInsert, waitForEntry, waitForGap } from "./mysql-ranges.ts";
import { compareLists } from "./order.ts";
import { lockRow, WRITE_LOCK } from "./row-locks.ts";
import { indexesOf, primaryKeyOf, valuesIn } from "./schema.ts";
import type { Row, Table, TableKey } from "./schema.ts";
import { noteWrite } from "./serializable.ts";
import { anyVersionOf, newestOf, versionsIn } from "./state.ts";
import type { LockMode, StoredRow, Version } from "./state.ts";

/** A table that a statement writes. */
export interface Target {
  readonly context: Context;
  readonly table: Table;
  readonly scope: Scope;
}

/** Writes a new version of a locked row. */
export function storeVersion(target: Target, stored: StoredRow, row: Version): void {
  const before = newestOf(stored);
  // MySQL stores a row under its primary key, so a new key is a new row.
  const moves = target.context.isMysql && before && row && !hasSameKey(target.table, before, row);
  if (enter(target, stored, moves ? null : row, "share") ?? (moves && addRow(target, row, "share")))
    throw new Rejected("duplicate");
}

/** Adds a row, unless it has a duplicate, which it returns. MySQL locks the duplicate in the given mode. */
export function addRow(target: Target, row: Row, mode: LockMode): StoredRow | undefined {
  const { context, table } = target;
  const rows = storedRowsOf(context, table.name);
  const added: StoredRow = { committed: null, owner: context.session };
  rows.push(added);
  const duplicate = enter(target, added, row, mode);
  if (!context.isMysql) return duplicate;
  if (duplicate) {
    undoInsert(context, table, added);
    return duplicate;
  }
  // In MySQL, it is the next version of a deleted row with its key, so a snapshot never sees both.
  const deleted = rows.find((it) => {
    const version =
      it !== added && it.enteredKeys !== 0 && primaryKeyOf(table).length > 0 && anyVersionOf(it);
    return version && hasSameKey(table, version, row);
  });
  if (deleted) {
    lockRow(context, deleted, WRITE_LOCK);
    [deleted.draft, added.draft] = [row, undefined];
  }
  return undefined;
}

/** Enters a version into each index in turn, and returns the row that keeps it out of one. */
function enter(
  target: Target,
  stored: StoredRow,
  row: Version,
  mode: LockMode,
): StoredRow | undefined {
  const { context, table, scope } = target;
  const before = newestOf(stored);
  noteWrite(context, table, [before, row]);
  stored.draft = row;
  for (const [place, key] of indexesOf(table).entries()) {
    stored.enteredKeys = place;
    const index = context.isMysql ? indexOf(context, table, key) : undefined;
    const [removed, added] = [before, row].map((it) => index && it && valuesIn(it, index.columns));
    if (removed && added && compareLists(removed, added) === 0) continue;
    if (index && removed) waitForEntry(index, removed, "update");
    const mustLook = row && key.kind !== "index" && !isDuplicate(table, key, row, before, scope);
    const duplicate = mustLook && findDuplicate(target, key, row, mode, stored);
    if (duplicate) return duplicate;
    if (index && added) waitForGap(index, added);
  }
  stored.enteredKeys = undefined;
  return undefined;
}

/** The row that has the same values in a unique key. Waits while that depends on an open transaction. */
export function findDuplicate(
  { context, table, scope }: Target,
  key: TableKey,
  row: Row,
  mode: LockMode,
  self?: StoredRow,
): StoredRow | undefined {
  const index = indexOf(context, table, key);
  const collides = (it: Version): boolean => isDuplicate(table, key, row, it, scope);
  for (const stored of storedRowsOf(context, table.name)) {
    const { owner = context.session, written, draft } = stored;
    const version = stored !== self && versionsIn(stored, index.place).find(collides);
    if (!version) continue;
    if (context.isMysql) lockDuplicate(index, stored, valuesIn(version, index.columns), mode);
    else if (owner !== context.session && (written ?? draft) !== undefined)
      throw new Blocked([owner]);
    if (collides(newestOf(stored))) return stored;
  }
  return undefined;
}

function hasSameKey(table: Table, a: Row, b: Row): boolean {
  const key = primaryKeyOf(table);
  return compareLists(valuesIn(a, key), valuesIn(b, key)) === 0;
}
