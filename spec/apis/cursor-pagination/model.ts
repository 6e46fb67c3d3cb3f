/** A naive index that sorts for every page, and a client that remembers its last cursor. */
import { withSteps } from "kata/harness";
import type * as Stub from "../../../katas/apis/cursor-pagination/stub.ts";

export type Order = "asc" | "desc";

export function sorted(rows: Iterable<Stub.Row>, order: Order): Stub.Row[] {
  return [...rows].sort((a, b) => (follows(a, b, order) ? 1 : -1));
}

function follows(a: Stub.Row, b: Stub.Row, order: Order): boolean {
  if (order === "desc") return follows(b, a, "asc");
  return a.sortKey === b.sortKey ? a.id > b.id : a.sortKey > b.sortKey;
}

export class NaiveIndex {
  readonly #rows = new Map<string, Stub.Row>();

  get size(): number {
    return this.#rows.size;
  }

  upsert(row: Stub.Row): void {
    this.#rows.set(row.id, row);
  }

  remove(id: string): boolean {
    return this.#rows.delete(id);
  }

  list({ limit, order = "desc", cursor }: Stub.PageRequest): Stub.Page {
    const last = cursor === undefined ? undefined : (JSON.parse(cursor) as Stub.Row);
    const rest = sorted(this.#rows.values(), order).filter(
      (row) => last === undefined || follows(row, last, order),
    );
    const nextCursor = rest.length > limit ? JSON.stringify(rest[limit - 1]) : null;
    return { items: rest.slice(0, limit), nextCursor };
  }
}

/** `nextPage(limit)` lists with the last cursor that was not null, in that cursor's order. */
export function client(index: Stub.PagedIndex): object {
  let next = {};
  const list = (request: Stub.PageRequest): object => {
    const { items, nextCursor } = index.list({ ...request });
    if (nextCursor !== null) next = { ...request, cursor: nextCursor };
    return { items: items.map(plain), hasNextCursor: nextCursor !== null };
  };
  return withSteps(index, {
    upsert: (id: string, sortKey: number) => index.upsert({ id, sortKey }),
    list,
    nextPage: (limit: number) => list({ ...next, limit }),
  });
}

export function plain({ id, sortKey }: Stub.Row): Stub.Row {
  return { id, sortKey };
}
