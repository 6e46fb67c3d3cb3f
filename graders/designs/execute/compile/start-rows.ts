import type { Blueprint } from "../../calculate/blueprint.ts";
import { conjunctsOf, nodesOf, withoutCasts } from "../../model/expressions.ts";
import { flattened } from "../../model/listing.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import type { Assignment, Expr } from "../../model/statement.ts";
import type { WrittenEntity } from "../../model/written-entity.ts";
import { printExpr } from "../../syntax/sql/print-expr.ts";
import { expressionsIn, mapExpr } from "./map-expressions.ts";
import { Names } from "./names.ts";
import type { RunStatement } from "./needed-columns.ts";
import { nameKey, type StartRow } from "./program.ts";
import { findColumn, findTable } from "./tables.ts";

/** What a design's statements say about one table in one box. */
export interface TableUse {
  readonly box: string;
  readonly table: WrittenEntity;
  readonly statements: readonly RunStatement[];
  readonly needed: ReadonlySet<string>;
  /** The tests of the checks and branches that run. */
  readonly tests: readonly Expr[];
}

/**
 * A table's starting rows, and a question for each value that they lack. The keys come from the user's own
 * statements, as in `WHERE seatID = :seatId`. Undefined if the table starts empty.
 */
export function startRowOf(
  blueprint: Blueprint,
  use: TableUse,
): { row: StartRow; points: OpenPoint[] } | undefined {
  const { box, table, needed, statements } = use;
  const { inputs = {}, start: state = "" } = blueprint.task.scenarioSetup ?? {};
  const written = blueprint.design.program?.setup.starts.findLast(
    (it) => "table" in it && findTable(blueprint, it.table) === table,
  );
  if (written === undefined && isInsertedInto(blueprint, table)) return undefined;
  const line = written?.line ?? statements[0]?.access.node.line ?? table.line;
  const points: OpenPoint[] = [];
  const names = new Names(blueprint, undefined, Object.keys(inputs));
  const stated = (written !== undefined && "values" in written ? written.values : []).flatMap(
    (it): Assignment[] => {
      const column = findColumn(table, it.column);
      if (column !== undefined) return [{ column, value: startValue(it.value, names, line) }];
      points.push({
        rule: "column-not-in-table",
        params: { table: table.name, column: it.column },
        line,
      });
      return [];
    },
  );
  const derived = keysIn(blueprint, use);
  const values = [
    ...derived.filter((it) => stated.every(({ column }) => column !== it.column)),
    ...stated,
  ];
  const candidates = Object.fromEntries(
    table.columns.map(({ name }) => [name, constantsFor(blueprint, table, name)]),
  );
  for (const { name, isNotNull, isPrimary, default: fallback } of table.columns) {
    if (!needed.has(name) || fallback !== undefined || values.some(({ column }) => column === name))
      continue;
    if (!hasKnownValues(use, name) && (isNotNull !== true || isPrimary)) continue;
    const answers = candidates[name] ?? [];
    points.push({
      rule: "ask-start-value",
      params: { table: table.name, column: name, state },
      line,
      answers,
    });
  }
  const keys = values.filter(({ value }) => value.kind === "param").map(({ column }) => column);
  const row = {
    box,
    table: table.name,
    values,
    keys,
    stated: stated.map(({ column }) => column),
    candidates,
  };
  return { row, points: [...points, ...names.unresolved.values()] };
}

/** A bare word is a text, as in `status = free`, unless it is an input. */
function startValue(value: Expr, names: Names, line: number): Expr {
  return mapExpr(value, (it) => {
    if (it.kind === "param") return names.resolve(it.name, { line });
    return it.kind === "column"
      ? (names.find(it.name) ?? { kind: "const", value: it.name })
      : undefined;
  });
}

function isInsertedInto(blueprint: Blueprint, table: WrittenEntity): boolean {
  const { requests = {} } = blueprint.task.scenarioSetup ?? {};
  const steps = Object.keys(requests).flatMap((id) => blueprint.route(id)?.steps ?? []);
  return steps.some(({ statement, name }) => {
    if (
      statement?.kind !== "access" ||
      (findTable(blueprint, statement.table) ?? findTable(blueprint, name)) !== table
    )
      return false;
    const { effect } = statement;
    return (
      effect === "insert" ||
      effect === "replace" ||
      (effect === "write" &&
        statement.condition === undefined &&
        blueprint.data(name).writtenBy.length > 0)
    );
  });
}

/** The columns that the statements compare with an input that identifies a row, or that are in the primary key. */
function keysIn({ task }: Blueprint, { table, statements }: TableUse): Assignment[] {
  const { inputs = {}, rowsFor = [] } = task.scenarioSetup ?? {};
  const conditions = statements.flatMap(({ access: { statement } }) =>
    [statement, ...expressionsIn(statement).flatMap(({ place }) => place.queries)].flatMap((it) =>
      conjunctsOf(it.condition?.expr),
    ),
  );
  return table.columns.flatMap(({ name: column, isPrimary }) => {
    for (const test of conditions) {
      const args =
        test.kind === "op" && (test.op === "=" || test.op === "in")
          ? test.args.map(withoutCasts)
          : [];
      const given = args.find((it) => it.kind === "param")?.name ?? "";
      const name = Object.hasOwn(inputs, given) ? (inputs[given]?.listOf ?? given) : undefined;
      const isOwn = args.some((it) => it.kind === "column" && it.name === column);
      if (isOwn && name !== undefined && (isPrimary || rowsFor.includes(name)))
        return { column, value: { kind: "param", name } as const };
    }
    return [];
  });
}

/**
 * Whether the statements expect a column to have a value, as `status = 'free'` and `sold < total` do. Other columns,
 * such as a holder or a deadline, start as NULL.
 */
function hasKnownValues({ statements, tests }: TableUse, column: string): boolean {
  const exprs = [
    ...statements.flatMap(({ access }) => expressionsIn(access.statement).map(({ expr }) => expr)),
    ...tests.flatMap(nodesOf),
  ];
  return exprs.some((it) => {
    if (it.kind !== "op" || it.op === "and" || it.op === "or" || it.op === "case") return false;
    const others = it.args.filter((arg) => !isNamed(arg, column));
    const isValue = (arg: Expr): boolean =>
      arg.kind === "const" ? arg.value !== null : arg.kind === "column" && arg.table === undefined;
    return others.length < it.args.length && others.some(isValue);
  });
}

function isNamed(expr: Expr, column: string): boolean {
  return (
    (expr.kind === "column" || expr.kind === "param") && nameKey(expr.name) === nameKey(column)
  );
}

/** The constants that any statement or check of the design stores in a column or compares it with, as SQL. */
function constantsFor(blueprint: Blueprint, table: WrittenEntity, column: string): string[] {
  const listings = blueprint.design.program?.listings ?? [];
  const wholes = listings.flatMap(({ nodes }) => {
    const all = flattened(nodes);
    const own = all.flatMap((it) =>
      it.kind === "access" &&
      it.statement.kind === "access" &&
      findTable(blueprint, it.statement.table) === table
        ? it.statement
        : [],
    );
    const checks = all.flatMap((it) =>
      it.kind === "check" && "when" in it.check ? (it.check.when?.expr ?? []) : [],
    );
    return own.length === 0 ? [] : [...own, ...checks];
  });
  const found = wholes
    .flatMap(expressionsIn)
    .filter(({ place }) => nameKey(place.column ?? "") === nameKey(column));
  const constants = found.flatMap(({ expr }) => (expr.kind === "const" ? expr : []));
  const isCounter = found.some(
    ({ expr }) => expr.kind === "op" && nodesOf(expr).some((it) => isNamed(it, column)),
  );
  const booleans = constants.some(({ value }) => typeof value === "boolean")
    ? ["FALSE", "TRUE"]
    : [];
  return [
    ...new Set([...constants.map(printExpr), ...booleans, ...(isCounter ? ["0", "1"] : [])]),
  ].toSorted();
}
