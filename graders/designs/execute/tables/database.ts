import type { StoreError } from "../../model/run.ts";
import type { Access, Expr, TransactionControl } from "../../model/statement.ts";
import type { Value } from "../values/value.ts";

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

/** A store's rows, locks and open transactions. It is immutable, plain JSON, and equal states have equal JSON. */
export interface Database {
  readonly rows: Readonly<Record<string, readonly Row[]>>;
}

/** A store with these committed rows, by table. A column that a row leaves out has its default, or NULL. */
export declare function createDatabase(
  schema: Schema,
  rows: Readonly<Record<string, readonly Row[]>>,
  nowSeconds: number,
): Database;

/**
 * Runs a statement without parameters, whose tables and columns are spelled as in the schema. Outside a transaction,
 * it commits by itself. Throws `CannotRun` for what kata cannot execute faithfully.
 */
export declare function execute(
  schema: Schema,
  database: Database,
  statement: Access | TransactionControl,
  client: Client,
): { readonly database: Database; readonly outcome: Outcome };

/** Ends a connection: gives up a waiting statement, rolls back, and releases all of its locks. */
export declare function disconnect(schema: Schema, database: Database, session: string): Database;

/** The latest version of each row of a table that is committed or that the client wrote, for showing a run. */
export declare function rowsOf(
  schema: Schema,
  database: Database,
  table: string,
  client: Client,
): Row[];

/** The parts of a statement that `execute` cannot run whatever the rows are, as code. Parameters may remain in it. */
export declare function unsupportedIn(
  schema: Schema,
  statement: Access | TransactionControl,
): string[];
