/** A table in memory that records how it is read. */
import type {
  Index,
  Predicate,
  Query,
  Row,
  Table,
} from "../../../katas/databases/index-selection/stub.ts";

export interface Case {
  rows: number;
  indexes: Index[];
  query: Query;
  data?: number[][];
  distinct?: Table["distinct"];
}

export const satisfies = (row: Row, where: readonly Predicate[]): boolean =>
  where.every(
    ({ column, op, value }) =>
      ({ "=": row[column] === value, "<": row[column]! < value, ">": row[column]! > value })[op],
  );

export const project = (row: Row, columns: readonly string[]): Row =>
  Object.fromEntries(columns.map((column) => [column, row[column]!]));

interface Usage {
  paths: { index: Index | null; bounds: readonly Predicate[] }[];
  read: Row[];
  fetches: number;
  pages: number;
}

export function openTable({ rows, indexes, distinct, data = [] }: Omit<Case, "query">): {
  table: Table;
  stored: Row[];
  used: Usage;
} {
  const stored: Row[] = data.map(([a, b, c]) => ({ a: a!, b: b!, c: c! }));
  const used: Usage = { paths: [], read: [], fetches: 0, pages: 0 };
  const table: Table = {
    rows,
    distinct: { a: 4, b: 1_000, c: 50, ...distinct },
    indexes: structuredClone(indexes),
    *scan() {
      used.paths.push({ index: null, bounds: [] });
      for (const [i, row] of stored.entries()) {
        if (i % 100 === 0) used.pages += 1;
        used.read.push(row);
        yield { ...row };
      }
    },
    *seek(index, bounds) {
      used.paths.push({ index, bounds });
      used.pages += 3;
      const found = [...stored.entries()].filter(([, row]) => satisfies(row, bounds));
      found.sort(([, x], [, y]) =>
        index.reduce((order, column) => order || x[column]! - y[column]!, 0),
      );
      for (const [i, [id, row]] of found.entries()) {
        if (i % 200 === 0) used.pages += 1;
        used.read.push(row);
        yield { id, key: project(row, index) };
      }
    },
    fetch(id) {
      used.fetches += 1;
      used.pages += 1;
      return { ...stored[id]! };
    },
  };
  return { table, stored, used };
}

/** Rows as the statistics describe them. */
export const evenData = (length: number): number[][] =>
  Array.from({ length }, (_, i) => [i % 4, Math.floor(i / 4) % 1_000, (i * 7) % 50]);
