/** A value or a condition in a statement. */
export type Expr =
  | { readonly kind: "const"; readonly value: string | number | boolean | null }
  /** `table` is a table's name or alias, or `excluded` for the row that an upsert proposes. */
  | { readonly kind: "column"; readonly name: string; readonly table?: string }
  /** A value from the request. Its name is `seatId` for `:seatId`, `1` for `$1`, and empty for `?`. */
  | { readonly kind: "param"; readonly name: string }
  | { readonly kind: "now" }
  | { readonly kind: "interval"; readonly seconds: number }
  | { readonly kind: "op"; readonly op: Operator; readonly args: readonly Expr[] }
  /** A function, named in lowercase. `count(*)` has no arguments. */
  | { readonly kind: "call"; readonly name: string; readonly args: readonly Expr[] }
  | { readonly kind: "cast"; readonly type: string; readonly value: Expr }
  | { readonly kind: "query"; readonly query: Access }
  /** What kata cannot represent. It never counts as a guard. Its text is empty for a value that is left out. */
  | { readonly kind: "unknown"; readonly text: string };

/**
 * Negated forms such as `NOT IN` are `not` around the plain form, and `= ANY(x)` is `in`.
 * - `in` has the tested value, and then the items, a list parameter or a query.
 * - `case` has pairs of a condition and a result, and then the result for `ELSE`.
 * - `row` is a tuple or an array, as in `(created_at, id) < (?, ?)`.
 */
export type Operator =
  | "and"
  | "or"
  | "not"
  | "="
  | "!="
  | "<"
  | "<="
  | ">"
  | ">="
  | "+"
  | "-"
  | "*"
  | "/"
  | "%"
  | "||"
  | "is null"
  | "is distinct from"
  | "in"
  | "between"
  | "like"
  | "ilike"
  | "exists"
  | "case"
  | "row";

/** What a data step says, whether it was written in SQL, as a Redis command or in plain words. */
export type Statement = Access | Script | TransactionControl;

/** A read or a write of one table or key. */
export interface Access {
  readonly kind: "access";
  readonly language: "sql" | "redis" | "words";
  /** `write` does not say whether the row exists, and `replace` overwrites it if it does. */
  readonly effect: "read" | "write" | "insert" | "update" | "replace" | "delete";
  /** The table as written, without quotes or a schema. Empty for a Redis key, and for a query without a table. */
  readonly table: string;
  readonly alias?: string;
  readonly key?: Key;
  /** The second and later keys of a command such as `DEL a b`. */
  readonly furtherKeys?: readonly Key[];
  readonly condition?: Condition;
  /** The values that a write stores. */
  readonly set: readonly Assignment[];
  /** The second and later rows of an insert. */
  readonly furtherRows?: readonly (readonly Assignment[])[];
  /** The query whose rows an insert stores, or that a read selects from. */
  readonly source?: Access;
  readonly onConflict?: OnConflict;
  /** Whether it has CQL's `IF`, which makes it a lightweight transaction. */
  readonly isCompareAndSet?: boolean;
  /** The values of `SELECT` or `RETURNING`. `*` is a column of that name. */
  readonly returns?: readonly { readonly value: Expr; readonly as?: string }[];
  readonly isDistinct?: boolean;
  /** The other tables, from `JOIN`, `UPDATE … FROM` and `DELETE … USING`. */
  readonly joins?: readonly Join[];
  /** The statements of `WITH`, which may write too. */
  readonly with?: readonly { readonly name: string; readonly statement: Access }[];
  /** The queries after `UNION`, `INTERSECT` or `EXCEPT`. How their rows combine is in `unknown`. */
  readonly furtherQueries?: readonly Access[];
  readonly groupBy?: readonly Expr[];
  readonly having?: Expr;
  readonly orderBy?: readonly { readonly value: Expr; readonly isDescending: boolean }[];
  readonly limit?: Expr;
  readonly offset?: Expr;
  readonly lock?: RowLock;
  readonly expiry?: Expiry;
  readonly command?: Command;
  /** The clauses that kata cannot represent, as written. */
  readonly unknown?: readonly string[];
}

export interface Condition {
  readonly expr: Expr;
  /** The condition as written, for a finding to quote. */
  readonly text: string;
}

export interface Assignment {
  /** Empty if the statement names no column, as for `...` or a Redis key's whole value. */
  readonly column: string;
  readonly value: Expr;
}

/** What an insert does if the row exists. With nothing in `set`, it keeps that row. */
export interface OnConflict {
  /** The columns of the unique key. Empty if `constraint` names it, or if any unique key counts. */
  readonly columns: readonly string[];
  readonly constraint?: string;
  /** The `WHERE` that picks a partial unique index. */
  readonly indexCondition?: Condition;
  readonly set: readonly Assignment[];
  readonly condition?: Condition;
}

export interface Join {
  readonly kind: "inner" | "left" | "right" | "full";
  readonly table: string;
  readonly alias?: string;
  readonly source?: Access;
  readonly on?: Expr;
}

export interface RowLock {
  readonly mode: "update" | "share";
  readonly ifLocked: "wait" | "fail" | "skip";
  /** The tables or aliases after `OF`. Empty if all tables are locked. */
  readonly of: readonly string[];
}

/** A Redis key. The parts of `lock:{seatId}` are the constant `lock:` and the parameter `seatId`. */
export interface Key {
  readonly text: string;
  readonly parts: readonly Expr[];
}

/** When a key or a row expires. `keep` leaves its TTL as it is. */
export type Expiry =
  | { readonly kind: "never" | "keep" }
  | { readonly kind: "after"; readonly seconds: Expr }
  | { readonly kind: "at"; readonly time: Expr };

/** A Redis command. Its name and its options, such as `NX`, are in capitals. */
export interface Command {
  readonly name: string;
  /** All arguments in order, with the key and the options. */
  readonly args: readonly Expr[];
  readonly options: readonly string[];
}

/** A script that Redis runs as one command. kata does not follow its logic. */
export interface Script {
  readonly kind: "script";
  /** Its code, its hash or its name. */
  readonly source: string;
  readonly keys: readonly Key[];
  readonly args: readonly Expr[];
  /** A script is a write, unless the commands in its code or its name say otherwise. */
  readonly effect: "read" | "write" | "delete";
}

export type Isolation = "read uncommitted" | "read committed" | "repeatable read" | "serializable";

export interface TransactionControl {
  readonly kind: "transaction";
  /** `set` is `SET TRANSACTION`. `savepoint` makes, releases or rolls back to one, and the transaction stays open. */
  readonly action: "begin" | "commit" | "rollback" | "set" | "savepoint";
  readonly isolation?: Isolation;
  /** Whether this is Redis's `MULTI`, `EXEC` or `DISCARD`, or CQL's batch. Its commands are queued, and hold no lock in between. */
  readonly isQueued?: boolean;
  /** The settings that kata cannot represent, as written. */
  readonly unknown?: readonly string[];
}

/** The transaction that a step runs in. */
export interface Transaction extends Pick<TransactionControl, "isolation" | "isQueued"> {
  /** The line that identifies it: its `BEGIN` or its block, or else its `COMMIT`. */
  readonly line: number;
  /** Whether the client gets its reply before the `COMMIT`. */
  readonly isCommittedLate?: boolean;
}

/** What the application does between two statements: `stop if sold >= total`, `go on`, `let left = total - sold`. */
export type AppCheck =
  | { readonly action: "stop" | "retry"; readonly when?: Condition; readonly isNegated?: true }
  | { readonly action: "go on" }
  | { readonly action: "let"; readonly name: string; readonly value: Expr };
