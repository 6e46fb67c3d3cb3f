import type { StoreError } from "../../model/run.ts";
import type { Expr } from "../../model/statement.ts";
import { evaluate, truthOf, type Scope } from "../values/evaluate.ts";
import { CannotRun, type Value } from "../values/value.ts";
import type { Row, Schema } from "./schema.ts";
import type { Progress, State, StoredRow, Transaction } from "./state.ts";

/** A statement while it runs. */
export interface Context {
  readonly schema: Schema;
  readonly state: State;
  readonly session: string;
  readonly transaction: Transaction;
  readonly progress: Progress;
  readonly isMysql: boolean;
  /** The values that the statement generated before it waited, and has not asked for again. */
  readonly unused: Value[];
  /** The results of `WITH`, by name. */
  readonly named: Map<string, Relation>;
}

/** The result of a query. */
export interface Relation {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Value[])[];
}

/** A row under its table's name or alias. */
export interface NamedRow {
  readonly name: string;
  readonly row: Row;
  /** Absent for a row of a subquery. */
  readonly stored?: StoredRow;
}

/** The rows that a condition was evaluated on, in their last versions. */
export type Examined = Map<StoredRow, Row>;

/** Thrown when the store rejects a statement. */
export class Rejected extends Error {
  readonly error: StoreError;

  constructor(error: StoreError) {
    super(error);
    this.error = error;
  }
}

/** Thrown when a statement must wait. */
export class Blocked extends Error {
  readonly sessions: readonly string[];

  constructor(sessions: readonly string[]) {
    super("blocked");
    this.sessions = sessions;
  }
}

/** A scope that looks for a column in these rows first. */
export function scopeWith(outer: Scope, rows: readonly NamedRow[]): Scope {
  return {
    ...outer,
    column: (column, table) => {
      const found = rows.find(
        ({ name, row }) => (table ?? name) === name && Object.hasOwn(row, column),
      );
      return found ? (found.row[column] ?? null) : outer.column(column, table);
    },
  };
}

/** The end of every search for a column. */
export function noColumn(column: string, table: string | undefined): never {
  throw new CannotRun(table === undefined ? column : `${table}.${column}`);
}

export function isTrue(condition: Expr | undefined, scope: Scope): boolean {
  return condition === undefined || truthOf(evaluate(condition, scope)) === true;
}

/** The next number of a sequence. A statement that continues after a wait gets the same numbers again. */
export function nextNumber(context: Context, sequence: string, floor = 0): Value {
  const { state, progress, unused } = context;
  if (unused.length > 0) return unused.shift() ?? null;
  const number = Math.max(state.sequences[sequence] ?? 0, floor) + 1;
  state.sequences = { ...state.sequences, [sequence]: number };
  progress.generated.push(number);
  return number;
}

export function storedRowsOf({ state }: Context, table: string): StoredRow[] {
  return state.rows[table] ?? [];
}

/** Whether the transaction keeps one snapshot, and in MySQL also locks gaps. */
export function isRepeatable({ isolation }: Transaction): boolean {
  return isolation === "repeatable read" || isolation === "serializable";
}
