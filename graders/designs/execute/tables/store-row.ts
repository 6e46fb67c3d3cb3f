import type { Scope } from "../values/evaluate.ts";
import { isDuplicate } from "./constraints.ts";
import { Blocked, Rejected, storedRowsOf, type Context } from "./context.ts";
import { lockDuplicate, waitForRanges } from "./mysql-ranges.ts";
import { compareLists } from "./order.ts";
import { lockRow, WRITE_LOCK } from "./row-locks.ts";
import { primaryKeyOf, uniqueKeysOf, valuesIn } from "./schema.ts";
import type { Row, Table, TableKey } from "./schema.ts";
import { noteWrite } from "./serializable.ts";
import { anyVersionOf, indexedVersionsOf, newestOf } from "./state.ts";
import type { LockMode, StoredRow, Version } from "./state.ts";

/** A table that a statement writes. */
export interface Target {
  readonly context: Context;
  readonly table: Table;
  readonly scope: Scope;
}

/** Writes a new version of a locked row, or a new row, and enters it into each unique key. */
export function storeRow(target: Target, old: StoredRow | undefined, row: Version): StoredRow {
  const { context, table, scope } = target;
  const before = old ? newestOf(old) : null;
  const stored = old ?? { committed: null, owner: context.session };
  if (context.isMysql && old && before && row && !hasSameKey(table, before, row)) {
    // MySQL stores a row under its primary key, so a new key is a new row.
    storeRow(target, old, null);
    return storeRow(target, undefined, row);
  }
  if (!old) storedRowsOf(context, table.name).push(stored);
  noteWrite(context, table, [before, row]);
  stored.draft = row;
  for (const [at, key] of uniqueKeysOf(table).entries()) {
    stored.enteredKeys = at;
    const isNew = row && !isDuplicate(table, key, row, before, scope);
    if (isNew && findDuplicate(target, key, row, "share", stored)) throw new Rejected("duplicate");
    if (context.isMysql) waitForRanges(context, table, key, before, row);
  }
  for (const key of context.isMysql ? [undefined, ...table.keys] : [])
    waitForRanges(context, table, key, before, row);
  stored.enteredKeys = undefined;
  return context.isMysql && !old && row ? mergeWithDeleted(target, stored, row) : stored;
}

/** The row that has the same values in a unique key. Waits while that depends on an open transaction. */
export function findDuplicate(
  { context, table, scope }: Target,
  key: TableKey,
  row: Row,
  mysqlLock: LockMode,
  self?: StoredRow,
): StoredRow | undefined {
  const place = uniqueKeysOf(table).indexOf(key);
  const collides = (it: Version): boolean => isDuplicate(table, key, row, it, scope);
  for (const stored of storedRowsOf(context, table.name)) {
    const { owner = context.session, enteredKeys = Infinity, written, draft } = stored;
    const entered = enteredKeys > place ? stored : { ...stored, draft: undefined };
    if (stored === self || !indexedVersionsOf(entered).some(collides)) continue;
    if (context.isMysql) lockDuplicate(context, table, key, stored, row, mysqlLock);
    else if (owner !== context.session && (written ?? draft) !== undefined)
      throw new Blocked([owner]);
    if (collides(newestOf(stored))) return stored;
  }
  return undefined;
}

/** Makes a new row the next version of a deleted one with its key, so that a snapshot never sees both. */
function mergeWithDeleted({ context, table }: Target, added: StoredRow, row: Row): StoredRow {
  const deleted = storedRowsOf(context, table.name).find((it) => {
    const version = it !== added && primaryKeyOf(table).length > 0 && anyVersionOf(it);
    return version && hasSameKey(table, version, row);
  });
  if (!deleted) return added;
  lockRow(context, deleted, WRITE_LOCK);
  added.draft = undefined;
  deleted.draft = row;
  return deleted;
}

function hasSameKey(table: Table, a: Row, b: Row): boolean {
  const key = primaryKeyOf(table);
  return compareLists(valuesIn(a, key), valuesIn(b, key)) === 0;
}
