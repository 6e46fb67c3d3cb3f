import type { Expr } from "../../model/statement.ts";
import { intervalOf, secondsInInterval, secondsInUnit } from "./intervals.ts";
import { PRECEDENCE } from "./precedence.ts";
import type { SqlCursor } from "./sql-cursor.ts";

/** Reads the expressions within an operand. */
export interface Operands {
  readonly sql: SqlCursor;
  readonly proposedRow: string;
  expr(floor?: number): Expr;
  value(): Expr;
  values(readItem?: () => Expr): Expr[];
}

/** Words that never name a column. Others that servers reserve do in designs, as in `count < limit`. */
const RESERVED = new Set("select insert update delete where and or when then else the".split(" "));
const NOW =
  /^(?:now|current_timestamp|localtimestamp|sysdate|getdate|(?:utc|clock|statement|transaction)_timestamp)$/;
/** Functions that may have a space before their parenthesis. After other words it opens a remark: `id = seat (any)`. */
const SPACED_CALL =
  /^(?:count|sum|min|max|avg|now|coalesce|cast|values|date_add|date_sub|lower|match)$/;
const LITERALS = { null: null, true: true, false: false };

/** Reads what stands between operators: a constant, a column, a call, a `CASE`, or something in parentheses. */
export function readOperand(reader: Operands): Expr {
  const { sql } = reader;
  const start = sql.position;
  const { kind, value, keyword } = sql.peek();
  if (kind === "number") return readNumber(sql);
  if (kind === "string") return { kind: "const", value: sql.next().value };
  if (kind === "param") return withUnit(sql, { kind: "param", name: sql.next().value });
  if (sql.take("...", "default", "current_user", "current_time")) return sql.unknownFrom(start);
  if (sql.take("@@")) return sql.path() && sql.unknownFrom(start);
  if (sql.isAt("{")) {
    sql.skip();
    return sql.unknownFrom(start);
  }
  if (sql.isAt("[", "array [")) return readArray(reader);
  if (sql.isAt("(", "row (")) {
    const isRow = sql.take("row");
    const args = reader.values(() => reader.expr());
    return args[0] && args.length === 1 && !isRow ? args[0] : { kind: "op", op: "row", args };
  }
  const literal = sql.take("null", "true", "false");
  if (literal) return { kind: "const", value: LITERALS[literal] };
  if (sql.take("case")) return readCase(reader) ?? sql.unknownFrom(start);
  if (sql.isAt("exists (") && sql.next())
    return { kind: "op", op: "exists", args: reader.values() };
  if (isAtInterval(sql)) return readInterval(reader) ?? sql.unknownFrom(start);
  if (
    /^(?:date|time|timestamp|timestamptz|uuid|jsonb?)$/.test(keyword) &&
    sql.peek(1).kind === "string"
  ) {
    sql.next();
    return cast({ kind: "const", value: sql.next().value }, keyword);
  }
  if (RESERVED.has(keyword)) sql.fail();

  const [name = value, table] = sql.path().reverse();
  if (sql.isAt("(") && (sql.peek().start === sql.peek(-1).end || SPACED_CALL.test(keyword))) {
    const call = readCall(reader, name.toLowerCase());
    return skipWindow(sql) || !call ? sql.unknownFrom(start) : call;
  }
  if (table !== undefined) {
    const isProposed = table.toLowerCase() === reader.proposedRow;
    return { kind: "column", name, table: isProposed ? "excluded" : table };
  }
  if (keyword === "current_date") return cast({ kind: "now" }, "date");
  return NOW.test(keyword) ? { kind: "now" } : { kind: "column", name };
}

export function cast(value: Expr, type: string): Expr {
  const isInterval = type === "interval" && value.kind === "const";
  const seconds = isInterval ? secondsInInterval(String(value.value)) : undefined;
  return seconds === undefined ? { kind: "cast", type, value } : { kind: "interval", seconds };
}

/** Reads a type such as `numeric(10, 2)` or `uuid[]`, in lowercase. */
export function readType(sql: SqlCursor): string {
  const start = sql.position;
  if (!sql.take("double precision", "character varying", "signed integer", "unsigned integer"))
    sql.path();
  if (sql.isAt("(") && sql.peek(1).kind === "number") sql.skip();
  sql.take("with time zone", "without time zone");
  sql.take("[ ]");
  return sql.textFrom(start).toLowerCase();
}

/** Reads a number. One that is too large, or is a date without quotes, is an unknown. */
function readNumber(sql: SqlCursor): Expr {
  const start = sql.position;
  const value = Number(sql.next().value.replaceAll("_", "").replace(/k$/i, "000"));
  return value <= Number.MAX_SAFE_INTEGER
    ? withUnit(sql, { kind: "const", value })
    : sql.unknownFrom(start);
}

/** Makes a count an interval if a unit follows, as designs write `now() + 10 min`. */
function withUnit(sql: SqlCursor, count: Expr): Expr {
  const unitSeconds = secondsInUnit(sql.peek().keyword);
  return unitSeconds && sql.next() ? intervalOf(count, unitSeconds) : count;
}

function readArray(reader: Operands): Expr {
  const { sql } = reader;
  sql.expect("array [", "[");
  const args = sql.isAt("]")
    ? []
    : sql.list(() => sql.readOrUnknown([",", "]"], () => reader.value()));
  sql.expect("]");
  return { kind: "op", op: "row", args };
}

function readCase(reader: Operands): Expr | undefined {
  const { sql } = reader;
  const subject = sql.isAt("when") ? undefined : reader.expr();
  const args: Expr[] = [];
  do {
    sql.expect("when");
    args.push(subject ? { kind: "op", op: "=", args: [subject, reader.value()] } : reader.expr());
    sql.expect("then");
    args.push(reader.value());
  } while (sql.isAt("when"));
  args.push(sql.take("else") ? reader.value() : { kind: "const", value: null });
  sql.expect("end");
  // The subject is repeated in every condition, so nested ones would make a tree of exponential size.
  const isSimple = !subject || subject.kind === "column" || subject.kind === "param";
  return isSimple ? { kind: "op", op: "case", args } : undefined;
}

/** Whether `interval` is the keyword here, and not a column. */
function isAtInterval(sql: SqlCursor): boolean {
  if (!sql.isAt("interval")) return false;
  if (["string", "number", "param"].includes(sql.peek(1).kind) || sql.isAt("interval ("))
    return true;
  const unitAhead = sql.isAt("interval -") ? 3 : sql.peek(2).keyword === "." ? 4 : 2;
  return secondsInUnit(sql.peek(unitAhead).keyword) !== undefined;
}

function readInterval(reader: Operands): Expr | undefined {
  const { sql } = reader;
  sql.next();
  const isNegative = sql.take("-");
  const count = reader.expr(PRECEDENCE.cast);
  const hasUnit = count.kind === "op" && secondsInUnit(sql.peek(-1).keyword) !== undefined;
  if (hasUnit) return isNegative ? undefined : count;
  const unitSeconds = count.kind === "interval" ? undefined : secondsInUnit(sql.peek().keyword);
  if (unitSeconds && sql.next()) return intervalOf(count, isNegative ? -unitSeconds : unitSeconds);
  if (count.kind === "param") return isNegative ? undefined : cast(count, "interval");
  const interval = cast(count, "interval");
  const found = count.kind === "interval" ? count : interval;
  if (found.kind !== "interval") return undefined;
  return isNegative ? { kind: "interval", seconds: 0 - found.seconds } : found;
}

function readCall(reader: Operands, name: string): Expr | undefined {
  const { sql } = reader;
  if (name === "cast") {
    return sql.inParentheses(() => {
      const value = reader.expr();
      sql.expect("as");
      return cast(value, readType(sql));
    });
  }
  const time = sql.attempt(() => readTimeCall(reader, name));
  if (time) return time;
  // Only MySQL has `IF`, so `"x"` in it is a string.
  const readArgument = () => (name === "if" || name === "ifnull" ? reader.value() : reader.expr());
  const args = sql.take("( )", "( * )") ? [] : reader.values(readArgument);
  const [first, second, third] = args;
  if (NOW.test(name)) return { kind: "now" };
  if (name === "curdate") return cast({ kind: "now" }, "date");
  if (name === "values")
    return first?.kind === "column" ? { ...first, table: "excluded" } : undefined;
  if (first && second && !third && (name === "date_add" || name === "date_sub")) {
    return { kind: "op", op: name === "date_add" ? "+" : "-", args: [first, second] };
  }
  const unitSeconds = first?.kind === "column" && secondsInUnit(first.name.toLowerCase());
  if (name === "timestampadd" && unitSeconds && second && third) {
    return { kind: "op", op: "+", args: [third, intervalOf(second, unitSeconds)] };
  }
  // The first argument of these is a unit, which would be read as a column.
  return /^(?:timestampdiff|dateadd)$/.test(name) ? undefined : { kind: "call", name, args };
}

/** Reads the arguments of `extract(epoch from …)` or `make_interval(mins => …)`, which are no plain values. */
function readTimeCall(reader: Operands, name: string): Expr | undefined {
  const { sql } = reader;
  if (name !== "extract" && name !== "make_interval") return undefined;
  return sql.inParentheses(() => {
    if (sql.take("epoch from")) return cast(reader.expr(), "numeric");
    const unitSeconds = secondsInUnit(sql.next().keyword) ?? sql.fail();
    sql.expect("=>");
    return intervalOf(reader.expr(), unitSeconds);
  });
}

/** Moves past `OVER (…)` and the like, and returns whether the call has any. */
function skipWindow(sql: SqlCursor): boolean {
  const start = sql.position;
  while (sql.take("within group", "filter", "over", "against")) sql.skip();
  return sql.position > start;
}
