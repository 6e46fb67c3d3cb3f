import type { StoreError } from "../../model/run.ts";
import type { Expr } from "../../model/statement.ts";
import { CannotRun, type Value } from "../values/value.ts";

/**
 * Whose behavior a store has. `other-sql` is an SQL database that kata has not been compared with, and `single-row`
 * is any other store with single-row reads and conditional writes, such as MongoDB, or a server's own memory.
 */
export type Product =
  | "postgresql"
  | "mysql"
  | "other-sql"
  | "dynamodb"
  | "cassandra"
  | "single-row";

export type Row = Readonly<Record<string, Value>>;

export interface Table {
  readonly name: string;
  readonly columns: readonly {
    readonly name: string;
    readonly isNotNull: boolean;
    readonly default?: Expr;
  }[];
  readonly keys: readonly {
    readonly kind: "primary" | "unique" | "index";
    readonly columns: readonly string[];
    /** Which rows a partial index holds. */
    readonly condition?: Expr;
  }[];
  readonly checks: readonly Expr[];
}

/** The part of a store that never changes during a run. */
export interface Schema {
  readonly product: Product;
  readonly tables: readonly Table[];
}

/** Who sends a statement, and when. */
export interface Client {
  /** Identifies the connection. */
  readonly session: string;
  readonly nowSeconds: number;
}

export type Outcome =
  | {
      readonly kind: "done";
      /** The number of rows that a read found, or that a write matched and wrote. */
      readonly count: number;
      /** The rows of `SELECT` or `RETURNING`, by alias, column name or function name. */
      readonly rows: readonly Row[];
      /** The rows of the statement's own table, in the versions on which its condition was last evaluated. */
      readonly examined: readonly Row[];
    }
  /** The statement waits for a lock. Sending it again continues it, and changes nothing while it must still wait. */
  | { readonly kind: "waits"; readonly forSession: string }
  | { readonly kind: "error"; readonly error: StoreError };

export type TableKey = Table["keys"][number];

export function tableOf(schema: Schema, name: string): Table {
  const table = schema.tables.find((it) => it.name === name);
  if (table === undefined) throw new CannotRun(name);
  return table;
}

/** The columns of the primary key. Empty for a table without one. */
export function primaryKeyOf(table: Table): readonly string[] {
  return table.keys.find((it) => it.kind === "primary")?.columns ?? [];
}

/** The keys in the order in which a server writes them. A table without a primary key has one without columns. */
export function indexesOf({ keys }: Table): TableKey[] {
  const ofKind = (kind: string): TableKey[] => keys.filter((it) => it.kind === kind);
  return [
    ofKind("primary")[0] ?? { kind: "index", columns: [] },
    ...ofKind("unique"),
    ...ofKind("index"),
  ];
}

export function valuesIn(row: Row, columns: readonly string[]): Value[] {
  return columns.map((it) => row[it] ?? null);
}

export function isSql({ product }: Schema): boolean {
  return product === "postgresql" || product === "mysql" || product === "other-sql";
}
