import { Rejected, storedRowsOf, type Context } from "./context.ts";
import { compareValues, withItem } from "./order.ts";
import { bestIndexOf } from "./pinned.ts";
import type { Row, Table } from "./schema.ts";
import { anyVersionOf, type Footprint, type Pinned, type State, type Version } from "./state.ts";

/*
 * PostgreSQL's serializable snapshot isolation. A read covers the keys that it looks up in an index, or else its whole
 * table. A real server can fail more transactions, because it locks whole pages of an index.
 */

export function noteRead(context: Context, table: Table, pinned: Pinned): void {
  const { footprint } = context.transaction;
  if (!footprint) return;
  const prefix = bestIndexOf(table, pinned)?.prefix ?? [];
  const where = Object.fromEntries(prefix.map((it) => [it, pinned[it] ?? []]));
  const reads = withItem(footprint.reads, { table: table.name, where });
  context.transaction.footprint = { ...footprint, reads };
  // A server notices the failure only when it comes upon a row.
  const rows = storedRowsOf(context, table.name).map(anyVersionOf);
  if (rows.some((it) => it && isCovered(it, where))) failIfVictim(context);
}

export function noteWrite(context: Context, table: Table, versions: readonly Version[]): void {
  const { footprint } = context.transaction;
  if (!footprint) return;
  let { writes } = footprint;
  for (const row of versions) if (row) writes = withItem(writes, { table: table.name, row });
  context.transaction.footprint = { ...footprint, writes };
  failIfVictim(context);
}

function failIfVictim({ state, transaction }: Context): void {
  pickVictims(state);
  if (transaction.isVictim) throw new Rejected("serialization");
}

/**
 * Looks for three transactions of which each misses a write of the next, and the last commits first. The first and the
 * last may be the same. The middle one must fail, or the first if the middle one has committed.
 */
export function pickVictims({ committed, transactions }: State): void {
  const open = Object.values(transactions).filter((it) => !it.isVictim);
  const all = [...committed, ...open.flatMap((it) => it.footprint ?? [])];
  const endOf = (it: Footprint): number =>
    committed.includes(it) ? committed.indexOf(it) : Infinity;
  const misses = (reader: Footprint, writer: Footprint): boolean =>
    reader !== writer &&
    endOf(writer) >= reader.sees &&
    endOf(reader) >= writer.sees &&
    reader.reads.some(({ table, where }) =>
      writer.writes.some((it) => it.table === table && isCovered(it.row, where)),
    );
  for (const [end, last] of committed.entries()) {
    for (const middle of all.filter((it) => endOf(it) > end && misses(it, last))) {
      for (const first of all.filter((it) => endOf(it) >= end && misses(it, middle))) {
        const hasOnlyRead = committed.includes(first) && first.writes.length === 0;
        if (hasOnlyRead && first.sees <= end) continue;
        const victim = committed.includes(middle) ? first : middle;
        for (const it of open) if (it.footprint === victim) it.isVictim = true;
      }
    }
  }
}

export function isCovered(row: Row, where: Pinned): boolean {
  return Object.entries(where).every(([column, values]) =>
    values.some((it) => compareValues(it, row[column] ?? null) === 0),
  );
}
