import type { OpenPoint } from "../../model/open-point.ts";
import type { RunOrder } from "../../model/run.ts";
import type { Expectation, ScenarioSetup } from "../../problem/scenario.ts";
import type { Plan } from "../compile/program.ts";
import { type Exploration, explore, type Move } from "../search.ts";
import { CannotRun } from "../values/value.ts";
import { brokenExpectation } from "./expectations.ts";
import { type Choice, ScenarioMachine, type State } from "./scenario-machine.ts";
import type { Schedule } from "./schedule.ts";
import { startWorld } from "./start-world.ts";
import type { Event } from "./world.ts";

/** Maximum number of states in one scenario. A design with a lock, a transaction and a job has about 130. */
const MAX_STATES = 1_500;
const MAX_SHOWN_FAILURES = 5;

/** A scenario that has been run in every order. */
export interface Searched {
  readonly machine: ScenarioMachine;
  readonly exploration: Exploration<State, Choice>;
}

/** One run of a scenario. */
export interface Trace extends Searched {
  readonly turns: RunOrder["turns"];
  readonly events: readonly Event[];
  /** The expectation that the run breaks. */
  readonly broken: Expectation | undefined;
}

export interface SearchResult {
  readonly searched: readonly Searched[];
  /** The failing runs. Those in which the calls simply follow one another come first, and then the shortest. */
  readonly failures: readonly Trace[];
  readonly points: readonly OpenPoint[];
}

export function runScenarios(
  plan: Plan,
  schedules: readonly Schedule[],
  setup: ScenarioSetup,
): SearchResult {
  let machines: ScenarioMachine[];
  try {
    machines = schedules.map(
      (it) => new ScenarioMachine(plan, it, setup, startWorld(plan, it, setup)),
    );
  } catch (error) {
    if (!(error instanceof CannotRun)) throw error;
    return {
      searched: [],
      failures: [],
      points: [{ rule: "cannot-run", params: { code: error.message }, line: undefined }],
    };
  }
  const searched = machines.map((machine) => ({
    machine,
    exploration: explore(machine, MAX_STATES),
  }));
  const failing = searched.filter(({ exploration }) => exploration.failing > 0);
  const inOrder = failing
    .map((it) => traceLike(it, []))
    .filter(({ broken }) => broken !== undefined);
  const others = failing.flatMap((it) =>
    it.exploration
      .failures()
      .take(MAX_SHOWN_FAILURES)
      .map((run) => traceOf(it, run))
      .toArray(),
  );
  const isNew = ({ machine, turns }: Trace): boolean =>
    !inOrder.some((it) => it.machine === machine && String(it.turns) === String(turns));
  const points = searched.flatMap(({ machine, exploration }): OpenPoint[] => {
    const { story } = machine.schedule.scenario;
    return exploration.isComplete
      ? machine.points
      : [{ rule: "too-many-interleavings", params: { story }, line: undefined }];
  });
  return { searched, failures: [...inOrder, ...others.filter(isNew)], points };
}

/** The run that takes these turns where it can, and otherwise lets the first thread go on. */
export function traceLike(searched: Searched, turns: RunOrder["turns"]): Trace {
  const { machine } = searched;
  const run: Move<State, Choice>[] = [];
  for (let state = machine.start; !machine.hasFailed(state);) {
    const moves = machine.movesFrom(state);
    const move = moves.find(({ event }) => event.turn === turns[run.length]) ?? moves[0];
    if (move === undefined) break;
    run.push(move);
    ({ state } = move);
  }
  return traceOf(searched, run);
}

function traceOf(searched: Searched, run: readonly Move<State, Choice>[]): Trace {
  const { schedule, start } = searched.machine;
  return {
    ...searched,
    turns: run.map(({ event }) => event.turn),
    events: run.flatMap(({ event }) => event.events),
    broken: brokenExpectation(schedule, (run.at(-1)?.state ?? start).calls),
  };
}
