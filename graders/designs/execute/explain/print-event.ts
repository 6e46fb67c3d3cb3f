import { allOf, conjunctsOf, withoutCasts } from "../../model/expressions.ts";
import type { CodePiece } from "../../model/run.ts";
import type { Access, Assignment, Expr } from "../../model/statement.ts";
import { printExpr } from "../../syntax/sql/print-expr.ts";
import type { CommandInstruction, StatementInstruction } from "../compile/program.ts";
import { checkScope } from "../scenarios/bind.ts";
import { wordsOf } from "../scenarios/connections.ts";
import type { Event } from "../scenarios/world.ts";
import type { Row } from "../tables/database.ts";
import { truthOf } from "../values/evaluate.ts";
import { CannotRun } from "../values/value.ts";
import { type Blame, decidingComparison, printCondition } from "./print-condition.ts";
import { joined, type Moment, text, valueAt, withValues } from "./print-values.ts";

type Line = CodePiece[];

/** Maximum length of a script's source in a run. */
const MAX_SOURCE_CHARACTERS = 60;
const NO_VALUES = { given: {}, read: {} };

/**
 * Prints what an event executed.
 * @param keys the columns that only pick the statement's row
 * @param blame given for the wrong step, to mark the comparison that decided it
 */
export function printEvent(
  event: Event,
  keys: readonly string[],
  blame: Blame | undefined,
): Line[] {
  const { instruction: it, process = NO_VALUES, rowIndex, after } = event;
  const moment = { process, rowIndex, scope: checkScope(process, after.nowSeconds, rowIndex) };
  switch (it?.op) {
    case "statement":
      return printStatement(it, event, keys, blame);
    case "command":
      return [printCommand(it, moment)];
    case "control": {
      const { action, isolation } = it.control;
      return [[text(`${action}${isolation ? ` ISOLATION LEVEL ${isolation}` : ""}`.toUpperCase())]];
    }
    case "test": {
      const { expr } = it.when;
      const verb = it.action === "branch" ? "" : `${it.action} `;
      const deciding = blame && decidingComparison(expr, moment, blame);
      return [
        [
          text(`${verb}${it.isNegated ? "unless" : "if"} `),
          ...printCondition(expr, moment, deciding),
        ],
      ];
    }
    case "let":
      return [[text(`let ${it.name} = `), ...withValues(it.value, moment)]];
    case "schedule":
      return [
        [
          text("send, to arrive after "),
          text(printExpr({ kind: "interval", seconds: it.afterSeconds })),
        ],
      ];
    case "effect": {
      const { action, effect, from, to } = it;
      const key =
        effect?.key === undefined ? [] : [text(" with key "), ...withValues(effect.key, moment)];
      const step =
        action === undefined ? `${from === to ? "run in" : "send to"} ${to}` : `${action} at ${to}`;
      return [[text(step), ...key]];
    }
    default:
      return [];
  }
}

function printCommand(it: CommandInstruction, { process, scope }: Moment): Line {
  const [name = "", ...words] = wordsOf(it, process, scope.nowSeconds);
  const pieces = words.map((word, at): Line => {
    const isSource = name === "EVAL" && at === 0;
    const shown = isSource
      ? `"${word.length > MAX_SOURCE_CHARACTERS ? `${word.slice(0, MAX_SOURCE_CHARACTERS)}…` : word}"`
      : word;
    return [{ kind: it.args[at]?.kind === "const" ? "text" : "value", text: shown }];
  });
  return joined([[text(`${it.resultName ? `${it.resultName} = ` : ""}${name}`)], ...pieces], " ");
}

function printStatement(
  { statement, unrun, furtherUnrun = [] }: StatementInstruction,
  event: Event,
  keys: readonly string[],
  blame: Blame | undefined,
): Line[] {
  const { effect, table, set, onConflict, source, condition, lock, returns = [] } = statement;
  const moment = momentOf(event, undefined);
  const list = (exprs: readonly Expr[]): Line =>
    joined(
      exprs.map((it) => withValues(it, moment)),
      ", ",
    );
  const assign = (all: readonly Assignment[]): Line =>
    joined(
      all.map(({ column, value }) => [text(`${column} = `), ...withValues(value, moment)]),
      ", ",
    );
  const where = printWhere(condition?.expr, event, keys, blame);
  const stored = shownAssignments(set, unrun);
  const returned = returns
    .map(({ value, as }) => printExpr(value) + (as ? ` AS ${as}` : ""))
    .join(", ");
  const returning = returns.length > 0 ? [[text(`RETURNING ${returned}`)]] : [];
  if (effect === "read") {
    if (statement.joins || statement.with || source) return [query(statement, moment)];
    const waits = { wait: "", fail: " NOWAIT", skip: " SKIP LOCKED" }[lock?.ifLocked ?? "wait"];
    const rest = [
      statement.limit && `LIMIT ${printExpr(statement.limit)}`,
      lock && `FOR ${lock.mode.toUpperCase()}${waits}`,
    ].filter(Boolean);
    return [
      [text(`SELECT ${returned} FROM ${table}`)],
      ...where,
      ...(rest.length > 0 ? [[text(rest.join(" "))]] : []),
    ];
  }
  if (effect === "delete") return [[text(`DELETE FROM ${table}`)], ...where, ...returning];
  if (effect === "update")
    return [[text(`UPDATE ${table}`)], [text("SET "), ...assign(stored)], ...where, ...returning];
  const columns = stored.map(({ column }) => column);
  const further = (statement.furtherRows ?? []).map((row, at) =>
    shownAssignments(row, furtherUnrun[at] ?? []).toSorted(
      (a, b) => columns.indexOf(a.column) - columns.indexOf(b.column),
    ),
  );
  const values = [stored, ...further].map((row, at): Line => [
    text(at === 0 ? "VALUES (" : "("),
    ...list(row.map(({ value }) => value)),
    text(at < further.length ? ")," : ")"),
  ]);
  const conflict = onConflict?.set.length
    ? [text("ON CONFLICT DO UPDATE SET "), ...assign(onConflict.set)]
    : [text("ON CONFLICT DO NOTHING")];
  return [
    [text(`${effect.toUpperCase()} INTO ${table} (${columns.join(", ")})`)],
    ...(source ? [query(source, moment)] : values),
    ...(onConflict ? [conflict, ...printWhere(onConflict.condition?.expr, event, [], blame)] : []),
    ...returning,
  ];
}

/** A row's assignments, and after them those that do not run, as they are written. */
function shownAssignments(set: readonly Assignment[], unrun: readonly Assignment[]): Assignment[] {
  return [
    ...set,
    ...unrun.map((it): Assignment => ({
      ...it,
      value: { kind: "unknown", text: printExpr(it.value) },
    })),
  ];
}

function query(access: Access, moment: Moment): Line {
  return withValues({ kind: "query", query: access }, moment);
}

/** The tests that pick the row stand in the first line. The others follow with their results on that row. */
function printWhere(
  expr: Expr | undefined,
  event: Event,
  keys: readonly string[],
  blame: Blame | undefined,
): Line[] {
  if (expr === undefined) return [];
  const picks = conjunctsOf(expr).filter((it) => picksRow(it, keys));
  const tests = conjunctsOf(expr).filter((it) => !picks.includes(it));
  const holds = (all: readonly Expr[], row: Row): boolean =>
    all.every((it) => truthOf(valueAt(it, momentOf(event, row)) ?? null) === true);
  const rows = (event.examined ?? []).filter((row) => holds(picks, row));
  // Of several rows, show one that fails the tests, unless the statement has changed or found those that it needs.
  const hasMatched =
    "rows" in event.result && event.result.rows > 0 && event.stopsByDefault !== true;
  const row = rows.find((it) => holds(tests, it) === hasMatched) ?? rows[0];
  const moment = momentOf(event, row);
  if (row === undefined || tests.length === 0)
    return [[text("WHERE "), ...withValues(expr, moment)]];
  const deciding = blame && decidingComparison(allOf(tests), moment, blame);
  const lines = tests.map((it) => printCondition(it, moment, deciding, true));
  const first = picks.length === 0 ? [] : [withValues(allOf(picks), moment)];
  return [...first, ...lines].map((line, at) => [text(at === 0 ? "WHERE " : "AND "), ...line]);
}

function picksRow(test: Expr, keys: readonly string[]): boolean {
  const args =
    test.kind === "op" && (test.op === "=" || test.op === "in") ? test.args.map(withoutCasts) : [];
  return (
    args.some((it) => it.kind === "column" && keys.includes(it.name)) &&
    args.some(({ kind }) => kind === "param")
  );
}

function momentOf({ process, after }: Event, row: Row | undefined): Moment {
  const column = (name: string, table: string | undefined): Row[string] => {
    if (row === undefined || !Object.hasOwn(row, name) || table?.toLowerCase() === "excluded")
      throw new CannotRun(name);
    return row[name] ?? null;
  };
  return { process: process ?? NO_VALUES, scope: { nowSeconds: after.nowSeconds, column } };
}
