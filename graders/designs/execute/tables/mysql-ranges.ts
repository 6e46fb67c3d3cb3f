import { CannotRun, type Value } from "../values/value.ts";
import { Blocked, isRepeatable, storedRowsOf, type Context } from "./context.ts";
import { compareLists, withItem } from "./order.ts";
import { lockRow } from "./row-locks.ts";
import { indexesOf, primaryKeyOf, valuesIn, type Table, type TableKey } from "./schema.ts";
import { versionsIn, type LockMode, type RangeLock, type StoredRow } from "./state.ts";

/* InnoDB's locks in indexes: on the gaps between entries, which stop inserts, and on the entries of secondary indexes. */

export type Entry = readonly Value[];

/** One index of a table, as a running statement sees it. */
export interface Index {
  readonly context: Context;
  readonly table: Table;
  /** Its place in `indexesOf`. The primary key is 0. */
  readonly place: number;
  /** The columns of an entry, which end with the primary key. */
  readonly columns: readonly string[];
}

export function indexOf(context: Context, table: Table, key?: TableKey): Index {
  const columns = [...new Set([...(key?.columns ?? []), ...primaryKeyOf(table)])];
  return { context, table, columns, place: key ? Math.max(0, indexesOf(table).indexOf(key)) : 0 };
}

/** The entries in their order. A row whose key is being changed has several. */
export function entriesOf(index: Index): { stored: StoredRow; entry: Entry }[] {
  return storedRowsOf(index.context, index.table.name)
    .flatMap((stored) =>
      versionsIn(stored, index.place).map((it) => ({ stored, entry: valuesIn(it, index.columns) })),
    )
    .sort((a, b) => compareLists(a.entry, b.entry));
}

/** The last entry before some leading values, and the first entry after them. */
export function neighborsOf(index: Index, prefix: Entry): Pick<RangeLock, "low" | "high"> {
  const entries = entriesOf(index).map((it) => it.entry);
  return {
    low: entries.findLast((it) => compareLists(it, prefix) < 0),
    high: entries.find((it) => compareLists(it, prefix) > 0),
  };
}

export function lockRange(index: Index, range: Omit<RangeLock, "table" | "index">): void {
  const { context, table, place } = index;
  const { transaction } = context;
  transaction.ranges = withItem(transaction.ranges, { table: table.name, index: place, ...range });
}

/** Waits until nobody else has locked the gap that an entry goes into. A gap grows when an entry at its end goes. */
export function waitForGap(index: Index, entry: Entry): void {
  refuseUnknownLocks(index);
  const gap = neighborsOf(index, entry);
  const isBefore = (a?: Entry, b?: Entry): boolean => !a || !b || compareLists(a, b) < 0;
  // An entry that the transaction has removed is still there, and is used again.
  if (entry.length === 0 || !entriesOf(index).some((it) => compareLists(it.entry, entry) === 0))
    waitFor(index, (it) => !it.mode && isBefore(it.low, gap.high) && isBefore(gap.low, it.high));
}

/** Waits until an entry of a secondary index could be locked. */
export function waitForEntry(index: Index, entry: Entry, wanted: LockMode): void {
  waitFor(
    index,
    ({ low = [], mode }) =>
      mode !== undefined && [mode, wanted].includes("update") && compareLists(low, entry) === 0,
  );
}

/** Locks an entry of a secondary index. One that an open transaction has added or removed is locked with its row. */
export function lockEntry(index: Index, stored: StoredRow, entry: Entry, mode: LockMode): void {
  const { committed, written = [], draft } = stored;
  const isSettled = [committed, ...written, draft].every(
    (it) => it === undefined || (it && compareLists(valuesIn(it, index.columns), entry) === 0),
  );
  if (!isSettled) lockRow(index.context, stored, { mode, ifLocked: "wait" });
  waitForEntry(index, entry, mode);
  lockRange(index, { low: entry, mode });
}

/** Takes the locks with which an insert looks at a row that may be its duplicate, at any isolation level. */
export function lockDuplicate(index: Index, stored: StoredRow, entry: Entry, mode: LockMode): void {
  refuseUnknownLocks(index);
  if (index.place === 0) lockRow(index.context, stored, { mode, ifLocked: "wait" });
  else {
    lockRange(index, { low: neighborsOf(index, entry).low, high: entry });
    lockEntry(index, stored, entry, mode);
  }
}

/** Takes back an insert. From repeatable read on, the gaps that its entries leave stay locked. */
export function undoInsert(context: Context, table: Table, stored: StoredRow): void {
  const { draft, enteredKeys } = stored;
  stored.draft = undefined;
  if (!draft || !isRepeatable(context.transaction)) return;
  for (const key of indexesOf(table).slice(0, enteredKeys)) {
    const index = indexOf(context, table, key);
    lockRange(index, neighborsOf(index, valuesIn(draft, index.columns)));
  }
}

/** Stops a run that depends on which index the server has picked for another transaction's scan. */
export function refuseUnknownLocks(index: Index): void {
  if (holdersOf(index, (it) => it.index === undefined).length > 0) throw unknownLocks(index.table);
}

export function unknownLocks(table: Table): CannotRun {
  return new CannotRun(`next-key locks on ${table.name}`);
}

function waitFor(index: Index, isInWay: (range: RangeLock) => boolean): void {
  const blockers = holdersOf(index, (it) => it.index === index.place && isInWay(it));
  if (blockers.length > 0) throw new Blocked(blockers);
}

function holdersOf({ context, table }: Index, isInWay: (range: RangeLock) => boolean): string[] {
  return Object.entries(context.state.transactions)
    .filter(([, { ranges }]) => ranges?.some((it) => it.table === table.name && isInWay(it)))
    .map(([name]) => name)
    .filter((it) => it !== context.session);
}
