import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Box } from "../../model/design.ts";
import { nodesOf } from "../../model/expressions.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import type { WrittenEntity } from "../../model/written-entity.ts";
import type { Scenario } from "../../problem/scenario.ts";
import { diagnosticKey } from "../../text/diagnostic.ts";
import type { Schema } from "../tables/database.ts";
import { cannotRun, type Context } from "./compile-access.ts";
import { SourceCompiler } from "./compile-source.ts";
import { Names } from "./names.ts";
import { neededColumns, type RunStatement, testsIn } from "./needed-columns.ts";
import {
  type CommandInstruction,
  type Doubt,
  nameKey,
  type Plan,
  type Program,
} from "./program.ts";
import { resolveCommand } from "./resolve-access.ts";
import { type Resolved, type ResolvedSource, resolveSource } from "./resolve-source.ts";
import { isContested, lackOf, pointFor, selectSteps, tablesIn } from "./select-steps.ts";
import { sourcesOf } from "./sources.ts";
import { startRowOf, type TableUse } from "./start-rows.ts";
import { findTable, productOf, tableFor } from "./tables.ts";
import { doubtsAboutJobs } from "./unrun-jobs.ts";

/** A design, compiled for the scenarios of one challenge. The plan can run only if there are no points. */
export interface Compilation {
  readonly plan: Plan;
  readonly points: readonly OpenPoint[];
  readonly doubts: readonly Doubt[];
  readonly jobsLeftOut: readonly string[];
  /** The lines of the steps that run, and that lack no condition or value. */
  readonly statedLines: readonly number[];
}

/** The IDs of the requests that these scenarios call. */
export function requestsOf(scenarios: readonly Scenario[]): string[] {
  const events = scenarios.flatMap(({ steps }) =>
    steps.flatMap((it) => ("race" in it ? it.race.flat() : it)),
  );
  return [...new Set(events.flatMap((it) => ("call" in it ? it.call : [])))];
}

export function compilePlan(blueprint: Blueprint, scenarios: readonly Scenario[]): Compilation {
  const all = sourcesOf(blueprint, requestsOf(scenarios)).map((it) => resolveSource(blueprint, it));
  const selection = selectSteps(blueprint, all);
  const stepsOf = ({ accesses }: ResolvedSource): Resolved[] =>
    [...accesses.values()].filter((it) => selection.steps.has(it));
  const sources = all.filter((it) => it.kind === "request" || stepsOf(it).length > 0);
  const stated = sources.flatMap((source) =>
    stepsOf(source)
      .filter((it) => lackOf(source, it) === undefined)
      .map((access) => ({ source, access })),
  );
  const statements = stated.flatMap(({ source, access }): RunStatement[] =>
    access.kind === "statement"
      ? [
          {
            source,
            access,
            tables: tablesIn(access).flatMap((it) => findTable(blueprint, it) ?? []),
          },
        ]
      : [],
  );
  const argsOf = (source: ResolvedSource) =>
    stepsOf(source).flatMap((it) => (it.kind === "command" ? it.args : []));
  const needed = neededColumns(
    statements,
    new Map(sources.map((it) => [it, [...testsIn(it), ...argsOf(it)]])),
  );
  const uses = tableUses(statements, needed, sources);
  const commands = [...selection.steps].filter((it) => it.kind === "command");
  const context: Context = {
    blueprint,
    selection,
    needed,
    schemas: schemasOf(blueprint, uses),
    readData: new Set(
      commands
        .filter(({ isWrite, name }) => !isWrite || name === "EVAL" || name.startsWith("GET"))
        .map(({ data }) => data),
    ),
    observesMoney: scenarios.some(({ never, must }) =>
      [...never, ...must].some(({ count }) => count === "lostPayments"),
    ),
  };
  const compiled = sources.map((source) => compileSource(source, context, sources));
  const starts = uses.flatMap((it) => startRowOf(blueprint, it) ?? []);
  const startCommands = startCommandsOf(blueprint, commands);
  const jobs = doubtsAboutJobs(all, selection);
  const points = [
    ...compiled.flatMap(({ compiler }) => compiler.points),
    ...uses.flatMap(({ table }) => cannotRun(table.unknown ?? [], table.line)),
    ...starts.flatMap((it) => it.points),
    ...startCommands.points,
    ...jobs.points,
    ...readsOfCopies(statements, all),
    ...unreturnedInputs(blueprint, sources, stated.length === selection.steps.size),
    ...(blueprint.design.program?.setup.unreadLines ?? []).map((line): OpenPoint => ({
      rule: "setup-line-unreadable",
      line,
    })),
  ];
  return {
    plan: {
      programs: compiled.map(({ program }) => program),
      schemas: context.schemas,
      startRows: starts.map(({ row }) => row),
      startCommands: startCommands.commands,
      shown: uses.map((use) => shownOf(blueprint, use)),
      inputs: [...new Set(sources.flatMap(({ names }) => [...names.usedInputs]))],
    },
    points: distinctPoints(points),
    doubts: [...compiled.flatMap(({ compiler }) => compiler.doubts), ...jobs.doubts],
    jobsLeftOut: jobs.boxes,
    statedLines: stated.map(({ access }) => access.node.line),
  };
}

/** One answer settles a name or a starting value in every line, so each is asked once. */
export function distinctPoints(points: readonly OpenPoint[]): OpenPoint[] {
  const keyOf = (point: OpenPoint): string => {
    if (point.rule === "ask-name") return nameKey(point.params.name);
    return `${diagnosticKey(point)} ${point.line}`;
  };
  return [...Map.groupBy(points, keyOf).values()].flatMap((same) => same.slice(0, 1));
}

/** @param all the sources of the plan's programs */
function compileSource(
  source: ResolvedSource,
  context: Context,
  all: readonly ResolvedSource[],
): { program: Program; compiler: SourceCompiler } {
  const { kind, request, nodes, names, seconds = 0 } = source;
  const compiler = new SourceCompiler(source, context);
  const sends = all.flatMap(({ sentBy, request: own, seconds: afterSeconds = 0 }, program) =>
    sentBy && kind === "request" && own === request ? { ...sentBy, program, afterSeconds } : [],
  );
  let rest = nodes;
  for (const send of sends.toSorted((a, b) => a.line - b.line)) {
    compiler.add(rest.filter(({ line }) => line <= send.line));
    compiler.code.push({ op: "schedule", ...send });
    rest = rest.filter(({ line }) => line > send.line);
  }
  compiler.add(rest);
  const [first] = source.accesses.keys();
  const program = {
    ...(kind === "request" && request !== undefined && { request }),
    ...(kind === "job" && { everySeconds: seconds }),
    box: first?.from ?? "",
    code: compiler.code,
    newIds: [...names.newIds],
  };
  return { program, compiler };
}

/** The reads of a table that only other boxes are written to, as with a replica. A run copies no rows. */
function readsOfCopies(
  statements: readonly RunStatement[],
  sources: readonly ResolvedSource[],
): OpenPoint[] {
  const writes = sources
    .flatMap(({ accesses }) => [...accesses.values()])
    .filter((it) => it.isWrite);
  return statements.flatMap(({ access }) => {
    const own = writes.filter((it) => it.kind === "statement" && it.table === access.table);
    const isCopy = own.length > 0 && own.every(({ node }) => node.to !== access.node.to);
    return access.table !== undefined && isCopy ? pointFor(access, "copy") : [];
  });
}

function tableUses(
  statements: readonly RunStatement[],
  needed: ReadonlyMap<WrittenEntity, ReadonlySet<string>>,
  sources: readonly ResolvedSource[],
): TableUse[] {
  const pairs = statements.flatMap((it) =>
    it.tables.map((table) => ({ box: it.access.node.to, table, statement: it })),
  );
  const tests = sources.flatMap(testsIn);
  return [...Map.groupBy(pairs, ({ box, table }) => `${box}/${table.name}`).values()].flatMap(
    (same) =>
      same.slice(0, 1).map(({ box, table }) => ({
        box,
        table,
        tests,
        statements: same.map((it) => it.statement),
        needed: needed.get(table) ?? new Set(),
      })),
  );
}

function schemasOf({ design }: Blueprint, uses: readonly TableUse[]): Record<string, Schema> {
  const schemas = [...Map.groupBy(uses, ({ box }) => box)].map(([name, own]): [string, Schema] => [
    name,
    {
      product: productOf(design.boxes.find((it) => it.name === name) as Box),
      tables: own.map(({ table, needed }) => tableFor(table, needed)),
    },
  ]);
  return Object.fromEntries(schemas);
}

function shownOf(
  blueprint: Blueprint,
  { box, table, statements, needed }: TableUse,
): Plan["shown"][number] {
  const own = statements.map(({ access }) => access).filter((it) => it.table === table);
  const { inputs = {} } = blueprint.task.scenarioSetup ?? {};
  const namesCaller = (name: string): boolean => inputs[name]?.value === "{caller}";
  const isStored = (name: string): boolean =>
    own.some(({ statement }) =>
      statement.set.some(
        ({ column, value }) =>
          column === name &&
          (value.kind === "const" || (value.kind === "param" && namesCaller(value.name))),
      ),
    );
  const columns = table.columns
    .map(({ name }) => name)
    .filter((it) => needed.has(it) || isStored(it));
  return {
    box,
    table: table.name,
    columns,
    isContested: own.some((it) => isContested(blueprint, it)),
  };
}

/** The `start:` lines that are Redis commands. Each goes to every Redis that the scenarios use. */
function startCommandsOf(
  blueprint: Blueprint,
  used: readonly Resolved[],
): { commands: CommandInstruction[]; points: OpenPoint[] } {
  const names = new Names(
    blueprint,
    undefined,
    Object.keys(blueprint.task.scenarioSetup?.inputs ?? {}),
  );
  const boxes = [...new Set(used.map(({ node }) => node.to))];
  const commands = (blueprint.design.program?.setup.starts ?? []).flatMap(({ line, ...start }) =>
    "command" in start
      ? boxes.map((to): CommandInstruction => ({
          op: "command",
          line,
          from: to,
          to,
          onMiss: "go on",
          reads: [],
          ...resolveCommand(start.command, line, names),
        }))
      : [],
  );
  return { commands, points: [...names.unresolved.values()] };
}

/** The inputs that a request looks for, although the request that returns them has neither stored nor chosen them. */
function unreturnedInputs(
  { task }: Blueprint,
  sources: readonly ResolvedSource[],
  isAllStated: boolean,
): OpenPoint[] {
  const inputs = isAllStated ? Object.entries(task.scenarioSetup?.inputs ?? {}) : [];
  return inputs.flatMap(([name, { returnedBy }]): OpenPoint[] => {
    const maker = sources.find(({ kind, request }) => kind === "request" && request === returnedBy);
    if (maker === undefined || returnedBy === undefined || maker.names.knows(name)) return [];
    const all = sources.flatMap(({ accesses }) => [...accesses.values()]);
    // A later request may use the input as the ID of its own new row, and then look for that row.
    const inserted = all.filter((it) => inserts(it, name)).map(({ data }) => data);
    const line = all.find((it) => searchesFor(it, name) && !inserted.includes(it.data))?.node.line;
    return line === undefined
      ? []
      : [{ rule: "input-never-stored", params: { name, request: returnedBy }, line }];
  });
}

function inserts(access: Resolved, input: string): boolean {
  if (access.kind === "command" || access.statement.effect !== "insert") return false;
  return access.statement.set.some(({ value }) => value.kind === "param" && value.name === input);
}

function searchesFor(access: Resolved, input: string): boolean {
  const exprs =
    access.kind === "command"
      ? access.isWrite
        ? []
        : access.args
      : [access.statement.condition?.expr ?? []].flat();
  return exprs.flatMap(nodesOf).some((it) => it.kind === "param" && it.name === input);
}
