import type { Choice } from "../../model/choice.ts";
import type { Run, RunStep, Snapshot, StoredRow, Told, WrongStep } from "../../model/run.ts";
import type { ScenarioSetup } from "../../problem/scenario.ts";
import type { Plan, StartRow } from "../compile/program.ts";
import type { Trace } from "../scenarios/run-scenarios.ts";
import type { Product } from "../tables/database.ts";
import { printTime } from "../values/value.ts";
import { printEvent } from "./print-event.ts";
import { type Scene, scenesOf } from "./scenes.ts";
import { type Item, itemsIn, keyColumns } from "./stored-items.ts";
import { type Mistake, mistakeIn } from "./wrong-step.ts";

/** Maximum number of rows and keys that a run shows side by side. */
const MAX_STORED = 3;

const PRODUCT_NAMES: Partial<Record<Product, string>> = {
  postgresql: "PostgreSQL",
  mysql: "MySQL",
  dynamodb: "DynamoDB",
  cassandra: "Cassandra",
};

export interface RunContext {
  readonly challenge: string;
  /** The starting state in words. */
  readonly start: string;
  readonly setup: ScenarioSetup;
  /** The choices that give a column of a starting row one of these values. */
  readonly startChoices: (table: string, column: string, values: readonly string[]) => Choice[];
}

/** Turns a trace into what the front ends show. */
export function presentRun(trace: Trace, context: RunContext): Run {
  const { machine, exploration, broken, turns } = trace;
  const { plan, schedule, start } = machine;
  const { id, story, expected } = schedule.scenario;
  const scenes = scenesOf(trace);
  const mistake = broken && mistakeIn(scenes, broken, machine);
  const first = itemsIn(plan, start.world, "");
  const shown = shownItems(plan, first, scenes, mistake?.scene);
  const snapshot = (items: ReadonlyMap<string, Item>): Snapshot =>
    [...shown.keys()].map((it) => items.get(it)?.values ?? null);
  const requestOf = ({ event }: Scene): string | undefined =>
    schedule.calls[event.process?.call ?? -1]?.call;
  const toldTo = (scene: Scene, isSuccess: boolean): Told | undefined => {
    const signature = context.setup.requests[requestOf(scene) ?? ""];
    return signature && { isSuccess, text: isSuccess ? signature.success : signature.refusal };
  };
  const stepOf = (scene: Scene): RunStep => {
    const { instruction, result, ends, stopsByDefault, after } = scene.event;
    const keys =
      instruction?.op === "statement"
        ? keyColumns(plan, instruction.to, instruction.statement.table)
        : [];
    const request = requestOf(scene);
    const told =
      ends === undefined || ends === "crashed" ? undefined : toldTo(scene, ends === "succeeded");
    const holder =
      result.kind === "waits"
        ? scenes.find(({ event }) => event.process?.session === result.for)
        : undefined;
    const at = placeOf(scene, plan);
    return {
      actor: scene.actor,
      ...(request && { request }),
      time: printTime(after.nowSeconds),
      ...(at && { at }),
      code: printEvent(scene.event, keys, scene === mistake?.scene ? mistake : undefined),
      result: result.kind === "waits" ? { ...result, for: holder?.actor ?? "" } : result,
      ...(stopsByDefault && { stopsByDefault }),
      after: snapshot(scene.after),
      ...(told && { told }),
    };
  };
  const wrongOf = ({ scene, overwrites, shouldSucceed }: Mistake): WrongStep => {
    const expectedReply = shouldSucceed === undefined ? undefined : toldTo(scene, shouldSucceed);
    return {
      index: scenes.indexOf(scene),
      ...(overwrites && { overwrites }),
      ...(shouldSucceed === false && { expectedRows: snapshot(scene.before) }),
      ...(expectedReply && { expectedReply }),
    };
  };
  return {
    challenge: context.challenge,
    order: { scenario: id, turns },
    story,
    expected,
    ...(broken && {
      got: broken.got,
      wrong: mistake ? wrongOf(mistake) : { index: scenes.length - 1 },
    }),
    interleavings: { count: exploration.count, failing: exploration.failing },
    start: context.start,
    stored: [...shown].map(([key, item]) => storedRow(item, first.get(key), plan, context)),
    steps: scenes.map(stepOf),
    ranAs: Object.entries(plan.schemas).flatMap(([box, { product }]) => {
      const name = PRODUCT_NAMES[product];
      return name === undefined ? [] : { box, product: name };
    }),
  };
}

function placeOf({ event: { instruction, process } }: Scene, { programs }: Plan): RunStep["at"] {
  if (instruction === undefined || !("line" in instruction)) return undefined;
  const box = programs[process?.program ?? -1]?.box ?? "";
  const { line, from = box, to = box } = { from: undefined, to: undefined, ...instruction };
  return { line, from, to };
}

/** The contested rows and the Redis keys, and any other row that the wrong step works on. */
function shownItems(
  plan: Plan,
  first: ReadonlyMap<string, Item>,
  scenes: readonly Scene[],
  wrong: Scene | undefined,
): Map<string, Item> {
  const all = new Map([first, ...scenes.map(({ after }) => after)].flatMap((it) => [...it]));
  const instruction = wrong?.event.instruction;
  const isShown = ({ box, table }: Item): boolean =>
    table === "" ||
    (instruction?.op === "statement" && instruction.statement.table === table) ||
    plan.shown.some((it) => it.box === box && it.table === table && it.isContested);
  const rank = (id: string): number =>
    Number(wrong?.changed.includes(id) === true) +
    Number(scenes.some(({ changed }) => changed.includes(id)));
  const candidates = [...all].filter(([, item]) => isShown(item));
  const kept = (candidates.length > 0 ? candidates : [...all])
    .toSorted(([a], [b]) => rank(b) - rank(a))
    .slice(0, MAX_STORED);
  return new Map([...all].filter(([id]) => kept.some(([it]) => it === id)));
}

function storedRow(
  { box, table, label, columns }: Item,
  start: Item | undefined,
  plan: Plan,
  { startChoices }: RunContext,
): StoredRow {
  const row: StartRow | undefined = plan.startRows.find(
    (it) => it.box === box && it.table === table,
  );
  const values = start?.values.map((value, at) => {
    const column = columns[at] ?? "";
    const others = (row?.candidates[column] ?? []).filter(
      (it) => it !== `'${value}'` && it.toLowerCase() !== value.toLowerCase(),
    );
    return {
      value,
      isStated: row?.stated.includes(column) === true,
      choices: row ? startChoices(table, column, others) : [],
    };
  });
  return { box, table, label, columns, ...(values && { start: values }) };
}
