import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Box } from "../../model/design.ts";
import { nodesOf } from "../../model/expressions.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import { survivesCrash } from "../../model/survives-crash.ts";
import type { Challenge } from "../../problem/challenge.ts";
import { requestsOf } from "../../problem/scenario-calls.ts";
import { diagnosticKey } from "../../text/diagnostic.ts";
import type { Schema } from "../tables/database.ts";
import { sharedInputsOf } from "./claims.ts";
import { cannotRun, type Context } from "./compile-access.ts";
import { SourceCompiler } from "./compile-source.ts";
import { carriedInputsOf, effectsUsedBy } from "./effects.ts";
import { expressionsIn } from "./map-expressions.ts";
import { carriedBy, neededColumns, type RunStatement, testsIn } from "./needed-columns.ts";
import { type Doubt, nameKey, type Plan, type Program } from "./program.ts";
import { type Resolved, type ResolvedSource, resolveSource } from "./resolve-source.ts";
import { isContested, lackOf, pointFor, selectSteps, tablesIn } from "./select-steps.ts";
import { sourcesOf } from "./sources.ts";
import { startCommandsOf } from "./start-commands.ts";
import { startStateOf } from "./start-state.ts";
import { startRowOf } from "./start-rows.ts";
import { type TableUse, tableUses } from "./table-uses.ts";
import { findTable, productOf, tableFor } from "./tables.ts";
import { doubtsAboutHandOffs, doubtsAboutJobs } from "./unrun-jobs.ts";

/** A design, compiled for the scenarios of one challenge. The plan can run only if there are no points. */
export interface Compilation {
  readonly plan: Plan;
  readonly points: readonly OpenPoint[];
  readonly doubts: readonly Doubt[];
  readonly jobsLeftOut: readonly string[];
  /** The lines of the steps that run, and that lack no condition or value. */
  readonly statedLines: readonly number[];
  /** The requests that look for their own work, in a first step that runs and takes no value. */
  readonly pollingRequests: readonly string[];
}

export function compilePlan(blueprint: Blueprint, challenge: Challenge): Compilation {
  const { scenarios = [] } = challenge;
  const effects = effectsUsedBy(blueprint, scenarios);
  const start = startStateOf(blueprint, challenge);
  const all = sourcesOf(blueprint, requestsOf(scenarios), effects).map((it) =>
    resolveSource(blueprint, it),
  );
  const selection = selectSteps(blueprint, all);
  const stepsOf = ({ accesses }: ResolvedSource): Resolved[] =>
    [...accesses.values()].filter((it) => selection.steps.has(it));
  const sources = all.filter(
    (it) =>
      it.kind === "request" ||
      stepsOf(it).length > 0 ||
      (it.kind === "delayed" && it.carried.size > 0),
  );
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
    new Map(sources.map((it) => [it, [...testsIn(it), ...argsOf(it), ...carriedBy(it)]])),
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
    carriedInputs: carriedInputsOf(blueprint, scenarios, sources),
    sharedInputs: sharedInputsOf(scenarios),
    observesMoney: scenarios.some(({ never, must }) =>
      [...never, ...must].some(({ count }) => count === "lostPayments"),
    ),
  };
  const compiled = sources.map((source) => compileSource(source, context, sources));
  const starts = uses.flatMap((it) => startRowOf(blueprint, it, start) ?? []);
  const startCommands = startCommandsOf(blueprint, start, commands);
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
      inputs: [
        ...new Set(
          [...sources, ...starts, startCommands].flatMap(({ names }) => [...names.usedInputs]),
        ),
      ],
    },
    points: distinctPoints(points),
    doubts: [
      ...compiled.flatMap(({ compiler }) => compiler.doubts),
      ...jobs.doubts,
      ...doubtsAboutHandOffs(blueprint, sources, effects),
    ],
    jobsLeftOut: jobs.boxes,
    statedLines: stated.map(({ access }) => access.node.line),
    pollingRequests: statements.flatMap((it) => (isPoll(it) && it.source.request) || []),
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
  const { kind, request, nodes, steps, names, isPolling, seconds = 0 } = source;
  const delays = all.flatMap(
    ({ sentBy, request: own, seconds: afterSeconds = 0, isInMemory = false }, program) =>
      sentBy && kind === "request" && own === request
        ? { op: "schedule" as const, ...sentBy, program, afterSeconds, isInMemory }
        : [],
  );
  const compiler = new SourceCompiler(source, context, delays);
  compiler.add(nodes);
  const [first] = source.accesses.keys();
  const program = {
    ...(kind === "request" && request !== undefined && { request }),
    ...(kind === "job" && { everySeconds: seconds }),
    isPolling,
    box: first?.from ?? "",
    code: compiler.code,
    handedOffLines:
      steps[0] && survivesCrash(steps[0])
        ? []
        : steps
            .filter((it) => survivesCrash(it) || it.outboxOf !== undefined)
            .map(({ line }) => line),
    newIds: [...names.newIds],
  };
  return { program, compiler };
}

function isPoll({ source, access }: RunStatement): boolean {
  return (
    source.isPolling &&
    access.step === source.steps[0] &&
    expressionsIn(access.statement).every(({ expr }) => expr.kind !== "param")
  );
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
