import type { Access, Expr, Operator } from "../../model/statement.ts";
import { CannotRun, type Value } from "./value.ts";

/** What an expression can refer to. */
export interface Scope {
  readonly nowSeconds: number;
  readonly column: (name: string, table: string | undefined) => Value;
  /** Runs a subquery, and returns its rows. */
  readonly query?: (query: Access, outer: Scope) => readonly (readonly Value[])[];
  /** Runs a function that depends on more than its arguments, such as `count`. Returns undefined for any other. */
  readonly call?: (name: string, args: readonly Expr[]) => Value | undefined;
  /** Whether `7 / 2` is 3, as in PostgreSQL. */
  readonly dividesIntegers?: boolean;
  /** Whether this is a check in the application, where NULL equals NULL and differs from every other value. */
  readonly isApplicationCode?: boolean;
}

type Call = (args: readonly Value[]) => Value;

const strict =
  (compute: (...args: number[]) => number): Call =>
  (args) =>
    args.includes(null) ? null : compute(...args.map(numberOf));
const extreme =
  (sign: number): Call =>
  (args) =>
    args.filter((it) => it !== null).toSorted((a, b) => sign * compare(a, b))[0] ?? null;
const firstKnown: Call = (args) => args.find((it) => it !== null) ?? null;
const add = strict((a, b) => a + b);
const subtract = strict((a, b) => a - b);

const FUNCTIONS: Readonly<Record<string, Call>> = {
  coalesce: firstKnown,
  ifnull: firstKnown,
  least: extreme(1),
  greatest: extreme(-1),
  abs: strict(Math.abs),
  floor: strict(Math.floor),
  ceil: strict(Math.ceil),
  date_add: add,
  date_sub: subtract,
};

const ARITHMETIC: Partial<Record<Operator, Call>> = {
  "+": add,
  "-": subtract,
  "*": strict((a, b) => a * b),
  "/": strict((a, b) => a / b),
  "%": strict((a, b) => a % b),
  "||": (args) => (args.includes(null) ? null : args.join("")),
};

const ORDERS: Partial<Record<Operator, (order: number) => boolean>> = {
  "=": (order) => order === 0,
  "!=": (order) => order !== 0,
  "<": (order) => order < 0,
  "<=": (order) => order <= 0,
  ">": (order) => order > 0,
  ">=": (order) => order >= 0,
};

/** Evaluates an expression without parameters, in SQL's three-valued logic. Null is unknown. */
export function evaluate(expr: Expr, scope: Scope): Value {
  switch (expr.kind) {
    case "const":
      return expr.value;
    case "column":
      return scope.column(expr.name, expr.table);
    case "now":
      return scope.nowSeconds;
    case "interval":
      return expr.seconds;
    case "cast":
      return evaluate(expr.value, scope);
    case "query":
      return rowsOf(expr.query, scope)[0]?.[0] ?? null;
    case "call": {
      const own = scope.call?.(expr.name, expr.args);
      if (own !== undefined) return own;
      const call = Object.hasOwn(FUNCTIONS, expr.name) ? FUNCTIONS[expr.name] : undefined;
      if (call === undefined) throw new CannotRun(`${expr.name}()`);
      return call(expr.args.map((it) => evaluate(it, scope)));
    }
    case "op":
      return evaluateOperation(expr.op, expr.args, scope);
    case "param":
      throw new CannotRun(`:${expr.name}`);
    case "unknown":
      throw new CannotRun(expr.text || "...");
  }
}

/** What `evaluate` cannot run in an expression itself, as code. It does not look at the operands. */
export function unsupportedPartOf(expr: Expr): string | undefined {
  if (expr.kind === "unknown") return expr.text || "...";
  return expr.kind === "call" && !Object.hasOwn(FUNCTIONS, expr.name)
    ? `${expr.name}()`
    : undefined;
}

/** A value as a condition. Null is unknown. */
export function truthOf(value: Value): boolean | null {
  return value === null ? null : value !== false && value !== 0 && value !== "0";
}

/** Orders two values that are not NULL. A text that is compared with a number is read as one, as Redis stores it. */
export function compare(a: Value, b: Value): number {
  if (typeof a !== "string" || typeof b !== "string") return numberOf(a) - numberOf(b);
  return a < b ? -1 : Number(a > b);
}

function evaluateOperation(op: Operator, args: readonly Expr[], scope: Scope): Value {
  const [first] = args;
  if (op === "exists" && first?.kind === "query") return rowsOf(first.query, scope).length > 0;
  if (op === "case") return evaluateCase(args, scope);
  const values = args.flatMap((it, at) =>
    op === "in" && at > 0 ? itemsOf(it, scope) : [evaluate(it, scope)],
  );
  const [a = null, b = null, c = null] = values;
  const test = (by: Operator, other: Value): boolean | null => compared(by, a, other, scope);
  switch (op) {
    case "and":
      return not(any(values.map((it) => not(truthOf(it)))));
    case "or":
      return any(values.map(truthOf));
    case "not":
      return not(truthOf(a));
    case "is null":
      return a === null;
    case "is distinct from":
      return a === null || b === null ? a !== b : compare(a, b) !== 0;
    case "in":
      return any(values.slice(1).map((it) => test("=", it)));
    case "between":
      return not(any([not(test(">=", b)), not(test("<=", c))]));
    default:
      return op in ORDERS ? test(op, b) : calculate(op, values);
  }
}

function calculate(op: Operator, values: readonly Value[]): Value {
  const call = ARITHMETIC[op];
  if (call === undefined) throw new CannotRun(op.toUpperCase());
  return call(values);
}

function compared(op: Operator, a: Value, b: Value, scope: Scope): boolean | null {
  if (a !== null && b !== null) return ORDERS[op]?.(compare(a, b)) ?? null;
  if (scope.isApplicationCode !== true || (op !== "=" && op !== "!=")) return null;
  return (a === b) === (op === "=");
}

function evaluateCase([condition, result, ...rest]: readonly Expr[], scope: Scope): Value {
  if (condition === undefined) return null;
  const value = evaluate(condition, scope);
  if (result === undefined) return value;
  return truthOf(value) === true ? evaluate(result, scope) : evaluateCase(rest, scope);
}

/** The values that an item of `IN (…)` stands for. */
function itemsOf(item: Expr, scope: Scope): Value[] {
  if (item.kind === "cast") return itemsOf(item.value, scope);
  if (item.kind === "query") return rowsOf(item.query, scope).map(([value = null]) => value);
  if (item.kind === "op" && item.op === "row") return item.args.flatMap((it) => itemsOf(it, scope));
  return [evaluate(item, scope)];
}

function rowsOf(query: Access, scope: Scope): readonly (readonly Value[])[] {
  if (scope.query === undefined) throw new CannotRun("(SELECT …)");
  return scope.query(query, scope);
}

function any(truths: readonly (boolean | null)[]): boolean | null {
  return truths.includes(true) ? true : truths.includes(null) ? null : false;
}

function not(truth: boolean | null): boolean | null {
  return truth === null ? null : !truth;
}

export function numberOf(value: Value): number {
  const number = Number(value);
  if (Number.isNaN(number) || value === "") throw new CannotRun(`'${value}' as a number`);
  return number;
}
