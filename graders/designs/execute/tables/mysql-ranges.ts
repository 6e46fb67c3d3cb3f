import { CannotRun, type Value } from "../values/value.ts";
import { Blocked, storedRowsOf, type Context } from "./context.ts";
import { compareLists, withItem } from "./order.ts";
import { lockRow } from "./row-locks.ts";
import { primaryKeyOf, valuesIn, type Row, type Table, type TableKey } from "./schema.ts";
import { indexedVersionsOf } from "./state.ts";
import type { LockMode, RangeLock, StoredRow, Version } from "./state.ts";

/* InnoDB's gap locks, which keep other transactions from adding entries to a part of an index. */

/** The columns of an index's entries, which end with the primary key. Without a key, those of the table itself. */
export function entryColumnsOf(table: Table, key: TableKey | undefined): string[] {
  return [...new Set([...(key?.columns ?? []), ...primaryKeyOf(table)])];
}

/** The range from the last entry before some leading values to the first entry after them. */
export function rangeAround(
  context: Context,
  table: Table,
  columns: readonly string[],
  prefix: readonly Value[],
): RangeLock {
  const entries = storedRowsOf(context, table.name)
    .flatMap((it) => indexedVersionsOf(it.enteredKeys === undefined ? it : { ...it, draft: null }))
    .map((it) => valuesIn(it, columns))
    .sort(compareLists);
  const low = entries.findLast((it) => compareLists(it, prefix) < 0);
  const high = entries.find((it) => compareLists(it, prefix) > 0);
  return { table: table.name, columns, low, high };
}

export function lockRange({ transaction }: Context, range: RangeLock): void {
  transaction.ranges = withItem(transaction.ranges, range);
}

/** Waits if a write adds an entry to a range that another transaction has locked, or removes one from it. */
export function waitForRanges(
  context: Context,
  table: Table,
  key: TableKey | undefined,
  before: Version,
  after: Version,
): void {
  const columns = entryColumnsOf(table, key);
  const [removed, added] = [before, after].map((it) => it && valuesIn(it, columns));
  if (removed && added && compareLists(removed, added) === 0) return;
  if (added) refuseUnknownLocks(context, table);
  const holds = ({ columns: own, low, high }: RangeLock, entry: readonly Value[]): boolean =>
    own?.join() === columns.join() &&
    (!low || compareLists(low, entry) < 0) &&
    (!high || compareLists(entry, high) < 0);
  const blockers = holdersOf(context, table, (range) =>
    [removed, added].some((it) => it && holds(range, it)),
  );
  if (blockers.length > 0) throw new Blocked(blockers);
}

/** Stops a run that depends on which index the server has picked for another transaction's scan. */
export function refuseUnknownLocks(context: Context, table: Table): void {
  if (holdersOf(context, table, (it) => !it.columns).length > 0) throw unknownLocks(table);
}

export function unknownLocks(table: Table): CannotRun {
  return new CannotRun(`next-key locks on ${table.name}`);
}

/** Takes the locks with which an insert looks at a row that may be its duplicate. */
export function lockDuplicate(
  context: Context,
  table: Table,
  key: TableKey,
  stored: StoredRow,
  row: Row,
  mode: LockMode,
): void {
  const values = valuesIn(row, key.columns);
  const keepsEntry = [stored.committed, ...(stored.written ?? []), stored.draft].every(
    (it) => it === undefined || (it && compareLists(valuesIn(it, key.columns), values) === 0),
  );
  if (key.kind === "primary" || mode === "update" || !keepsEntry)
    lockRow(context, stored, { mode, ifLocked: "wait" });
  if (key.kind === "primary") return;
  const columns = entryColumnsOf(table, key);
  lockRange(context, rangeAround(context, table, columns, values));
}

function holdersOf(
  { state, session }: Context,
  table: Table,
  isInWay: (range: RangeLock) => boolean,
): string[] {
  return Object.entries(state.transactions)
    .filter(([, { ranges }]) => ranges?.some((it) => it.table === table.name && isInWay(it)))
    .map(([name]) => name)
    .filter((it) => it !== session);
}
