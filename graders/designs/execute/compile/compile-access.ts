import type { Blueprint } from "../../calculate/blueprint.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import type { Access, Assignment, Expr } from "../../model/statement.ts";
import { constant } from "../../model/expressions.ts";
import type { WrittenEntity } from "../../model/written-entity.ts";
import { canRunCommand, unsupportedInScript } from "../redis/redis.ts";
import { type Schema, unsupportedIn } from "../tables/database.ts";
import { claimOf } from "./claims.ts";
import { expressionsIn, mapExpr } from "./map-expressions.ts";
import { type CommandInstruction, nameKey, type StatementInstruction } from "./program.ts";
import { insertsRecord, repeatsInWebhook } from "./records.ts";
import type { Resolved, ResolvedSource } from "./resolve-source.ts";
import { lackOf, missOf, pointFor, type Selection, tablesIn } from "./select-steps.ts";
import { primaryKeyOf } from "./tables.ts";

/** What is known about all statements that run. */
export interface Context {
  readonly blueprint: Blueprint;
  readonly selection: Selection;
  /** Whether a scenario looks at what the provider has charged. */
  readonly observesMoney: boolean;
  /** The inputs that all callers have in common, if a scenario looks at what a loser leaves behind. */
  readonly sharedInputs: ReadonlySet<string> | undefined;
  readonly schemas: Readonly<Record<string, Schema>>;
  readonly needed: ReadonlyMap<WrittenEntity, ReadonlySet<string>>;
  /** The Redis keys whose values some step reads. */
  readonly readData: ReadonlySet<string>;
  /** The inputs that an effect must carry, because a scenario looks at them or the answering request uses them. */
  readonly carriedInputs: ReadonlySet<string>;
}

interface Compiled {
  readonly instruction?: StatementInstruction | CommandInstruction;
  readonly points: readonly OpenPoint[];
}

type Common = Pick<
  CommandInstruction,
  "line" | "from" | "to" | "onMiss" | "reads" | "resultName" | "chooses"
>;

/** Turns a data step into an instruction, or says what keeps it from running. */
export function compileAccess(
  source: ResolvedSource,
  access: Resolved,
  context: Context,
): Compiled {
  const { line, from, to, attributes, resultName } = access.node;
  const used = source.names.used.get(access.node);
  const isTested = ["rows", "result", resultName ?? ""].some((it) => used?.has(it));
  const onMiss = isTested ? "test" : attributes.onConflict === "continue" ? "go on" : "stop";
  const common: Common = {
    line,
    from,
    to,
    onMiss,
    reads: access.reads,
    chooses: [...inputsChosenBy(context.blueprint, source, access), ...idsReadBack(source, access)],
    ...(resultName && { resultName }),
  };
  return access.kind === "command"
    ? compileCommand(source, access, context, common)
    : compileStatement(source, access, context, common);
}

/**
 * The inputs that a request returns, and that take their value from this step. A read gives one its value only if the
 * request does not use that input: `SELECT *` also finds the ID of an earlier hold.
 */
function inputsChosenBy(
  { task }: Blueprint,
  { request, names }: ResolvedSource,
  { node, reads, isWrite }: Resolved,
): string[] {
  const results = [...reads, node.resultName ?? ""].map(nameKey);
  const stores = isWrite && node.statement.effect !== "delete";
  return Object.entries(task.scenarioSetup?.inputs ?? {})
    .filter(([, { returnedBy }]) => returnedBy !== undefined && returnedBy === request)
    .flatMap(([name]) => (stores || !names.usedInputs.has(name) ? nameKey(name) : []))
    .filter((it) => results.includes(it));
}

/** The new IDs that a step reads back from the table into which they were inserted. After a duplicate, that is the first attempt's ID. */
function idsReadBack(
  { accesses, names }: ResolvedSource,
  { data, reads, node }: Resolved,
): string[] {
  const inserted = [...accesses.values()].flatMap((it) =>
    it.kind === "statement" &&
    it.statement.effect === "insert" &&
    it.data === data &&
    it.node.line <= node.line
      ? it.statement.set
      : [],
  );
  return inserted.flatMap(({ column, value }) =>
    value.kind === "param" &&
    (names.newIds.has(value.name) || names.isReturned(value.name)) &&
    nameKey(value.name) === nameKey(column) &&
    reads.includes(column)
      ? nameKey(column)
      : [],
  );
}

/** The questions about the names in a statement or an expression. */
export function unresolvedIn({ names }: ResolvedSource, whole: Access | Expr): OpenPoint[] {
  return expressionsIn(whole).flatMap(({ expr }) => names.unresolved.get(expr) ?? []);
}

export function cannotRun(codes: readonly string[], line: number): OpenPoint[] {
  return [...new Set(codes)].map((code) => ({ rule: "cannot-run", params: { code }, line }));
}

function compileStatement(
  source: ResolvedSource,
  access: Resolved & { kind: "statement" },
  { blueprint, schemas, needed, sharedInputs }: Context,
  common: Common,
): Compiled {
  const { line, to } = common;
  const lacks = lackOf(source, access);
  if (lacks !== undefined) return { points: [pointFor(access, lacks)] };
  const schema = schemas[to] ?? { product: "single-row", tables: [] };
  const missing = tablesIn(access).filter((name) => schema.tables.every((it) => it.name !== name));
  if (missing.length > 0)
    return {
      points: missing.map((table) => ({ rule: "table-not-in-model", params: { table }, line })),
    };

  const { set, furtherRows, onConflict, returns, source: query } = access.statement;
  const columns = access.table && needed.get(access.table);
  const isInTable = (column: string): boolean =>
    access.table?.columns.some(({ name }) => name === column) === true;
  // A value that no condition depends on is still stored if it is certain, since a run shows it.
  const runs = ({ column, value }: Assignment): boolean =>
    query !== undefined ||
    columns?.has(column) === true ||
    (isInTable(column) && isCertain(source, value));
  const statement: Access = {
    ...access.statement,
    set: set.filter(runs),
    ...(furtherRows && { furtherRows: furtherRows.map((it) => it.filter(runs)) }),
    ...(onConflict && { onConflict: { ...onConflict, set: keepUpdate(onConflict.set, runs) } }),
    ...(returns && { returns: returns.filter(({ value }) => !source.names.unresolved.has(value)) }),
  };
  const points = [
    ...unresolvedIn(source, statement),
    ...missingKeyParts(access, schema, blueprint),
    ...cannotRun(unsupportedIn(schema, statement), line),
  ];
  const unrun = set.filter((it) => !runs(it));
  const furtherUnrun = furtherRows?.map((row) => row.filter((it) => !runs(it)));
  const claim = claimOf(source, access, blueprint, sharedInputs);
  return {
    points,
    instruction: {
      ...common,
      op: "statement",
      statement,
      unrun,
      ...(furtherUnrun && { furtherUnrun }),
      ...(claim && { claim }),
      ...(insertsRecord(source, access, blueprint) && { isRecord: true }),
      ...(repeatsInWebhook(source, access) && { isRepeat: true }),
    },
  };
}

/** The columns of the primary key that an insert leaves out. A store generates only a key of one column that no caller knows. */
function missingKeyParts(
  { statement, node }: Resolved & { kind: "statement" },
  { tables }: Schema,
  { task }: Blueprint,
): OpenPoint[] {
  const { rowsFor = [], inputs = {} } = task.scenarioSetup ?? {};
  const table = tables.find(({ name }) => name === statement.table);
  const key = table === undefined ? [] : primaryKeyOf(table);
  const isKnown = (column: string): boolean =>
    rowsFor.some((it) => nameKey(it) === nameKey(column) && !inputs[it]?.returnedBy);
  if (statement.effect !== "insert" || statement.source !== undefined) return [];
  return key
    .filter(
      (it) => (key.length > 1 || isKnown(it)) && statement.set.every(({ column }) => column !== it),
    )
    .filter((it) => table?.columns.find(({ name }) => name === it)?.default === undefined)
    .map((data) => ({
      rule: "state-the-condition",
      params: { lacks: "key part", data },
      line: node.line,
    }));
}

/** An upsert without assignments would keep the old row, so one that loses them all sets one of their columns to NULL. */
function keepUpdate(set: readonly Assignment[], runs: (it: Assignment) => boolean): Assignment[] {
  const [first] = set;
  if (first === undefined || set.some(runs)) return set.filter(runs);
  return [{ column: first.column, value: constant(null) }];
}

/** Whether a value depends on nothing but constants, the clock and the request's inputs. */
function isCertain({ names }: ResolvedSource, value: Expr): boolean {
  return expressionsIn(value).every(({ expr }) => {
    if (expr.kind === "param")
      return (
        !names.unresolved.has(expr) &&
        (names.usedInputs.has(expr.name) || names.newIds.has(expr.name))
      );
    return expr.kind === "op"
      ? expr.op === "+" && expr.args[0]?.kind === "now"
      : ["const", "now", "interval"].includes(expr.kind);
  });
}

function compileCommand(
  source: ResolvedSource,
  access: Resolved & { kind: "command" },
  { readData }: Context,
  common: Common,
): Compiled {
  const { name, node, data } = access;
  const { line } = node;
  const script =
    node.statement.kind === "script" ? unsupportedInScript(node.statement.source) : undefined;
  if (script !== undefined)
    return { points: [{ rule: "cannot-run-script", params: { code: script }, line }] };
  if (!canRunCommand(name)) return { points: cannotRun([name], line) };
  // Nobody is asked for the value of a key that no step reads, as with a lock's token.
  const valueAt = readData.has(data) ? -1 : ({ SET: 1, SETNX: 1, SETEX: 2, PSETEX: 2 }[name] ?? -1);
  const args = access.args.map((arg, at) =>
    at === valueAt
      ? mapExpr(arg, (it) =>
          source.names.unresolved.has(it) || it.kind === "unknown" ? constant("?") : undefined,
        )
      : arg,
  );
  const unknown = args
    .flatMap(expressionsIn)
    .flatMap(({ expr }) => (expr.kind === "unknown" ? expr.text : []));
  const missesWith = missOf(access);
  return {
    points: [...args.flatMap((it) => unresolvedIn(source, it)), ...cannotRun(unknown, line)],
    instruction: { ...common, op: "command", name, args, ...(missesWith && { missesWith }) },
  };
}
