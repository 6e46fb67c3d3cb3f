import type {
  Scenario,
  ScenarioCall,
  ScenarioEvent,
  ScenarioSetup,
} from "../../problem/scenario.ts";
import { nameKey, type Plan } from "../compile/program.ts";
import { START_SECONDS, type Value } from "../values/value.ts";
import type { Values } from "./world.ts";

export type Task =
  | { readonly kind: "call"; readonly call: number }
  | {
      readonly kind: "job";
      readonly program: number;
      readonly given: Values;
      /** A run that is optional is tried both ways. */
      readonly isOptional?: true;
    }
  | { readonly kind: "clock"; readonly seconds: number };

export interface PlannedCall extends ScenarioCall {
  readonly program: number;
  /** All of the problem's inputs, from which the starting rows are made. */
  readonly inputs: Values;
  /** Those that its request and its delayed steps have. */
  readonly given: Values;
  /** The index of the same caller's call that must have succeeded. */
  readonly follows: number | undefined;
  /** The effect that it answers, if the design has such a step. */
  readonly answers: string | undefined;
  /** Whether it arrives in the same instant as the other calls of its race. */
  readonly isAtOnce: boolean;
}

/** A scenario with the problem's numbers and the design's jobs filled in. It is plain JSON. */
export interface Schedule {
  readonly scenario: Scenario;
  readonly calls: readonly PlannedCall[];
  /** What happens, in order. The threads of one phase run at the same time. */
  readonly phases: readonly (readonly (readonly Task[])[])[];
}

/** @param valueOf computes a formula over the problem's numbers */
export function scheduleOf(
  scenario: Scenario,
  setup: ScenarioSetup,
  plan: Plan,
  valueOf: (formula: string) => number,
): Schedule {
  const calls: PlannedCall[] = [];
  const { jobInputs: jobNames = [] } = setup;
  const jobs = plan.programs.flatMap(({ everySeconds }, program) =>
    everySeconds === undefined ? [] : { program, everySeconds },
  );
  const effects = plan.programs.flatMap(({ code }) =>
    code.flatMap((it) => (it.op === "effect" && it.effect?.name) || []),
  );
  const jobInputs = (own: ScenarioCall["with"]): Values =>
    only(jobNames, inputsOf({ by: "", with: { ...scenario.with, ...own } }, 0, setup, valueOf));
  const given = jobInputs({});
  const tasksOf = (event: ScenarioEvent, isAtOnce = false): Task[] => {
    if ("jobs" in event) return jobs.map(({ program }) => ({ kind: "job", program, given }));
    if ("wait" in event) return tasksDuring(valueOf(event.wait), jobs, jobInputs(event.with));
    const { follows: earlier, answers, inputs: names = [] } = setup.requests[event.call] ?? {};
    const follows = calls.findLastIndex(({ call, by }) => call === earlier && by === event.by);
    const inputs = inputsOf(
      { by: event.by, with: { ...scenario.with, ...event.with } },
      calls.length + 1,
      setup,
      valueOf,
    );
    calls.push({
      ...event,
      program: plan.programs.findIndex(({ request }) => request === event.call),
      inputs,
      given: only([...names, ...jobNames], inputs),
      answers: effects.find((it) => it === answers),
      follows: follows === -1 ? undefined : follows,
      isAtOnce,
    });
    return [{ kind: "call", call: calls.length - 1 }];
  };
  // A timer's phase is unknown, so each job may also run just as a wait ends, however long its period is.
  const lastRuns = (own: ScenarioCall["with"]): Task[] =>
    jobs.map(({ program }) => ({ kind: "job", program, given: jobInputs(own), isOptional: true }));
  // Like a call, a round of jobs comes a second after the step before it.
  const pause: Task[] = jobs.length === 0 ? [] : [{ kind: "clock", seconds: 1 }];
  const phases = scenario.steps.map((step) =>
    "race" in step
      ? step.race.map((it) => it.flatMap((event) => tasksOf(event, step.atOnce)))
      : [
          [
            ...("jobs" in step ? pause : []),
            ...tasksOf(step),
            ...("wait" in step ? lastRuns(step.with) : []),
          ],
        ],
  );
  // A job that makes a request's call to the provider runs once more, since the outcome includes that call.
  const callsProvider = ({ program }: { program: number }): boolean =>
    plan.programs[program]?.code.some((it) => it.op === "effect" && it.action !== undefined) ===
    true;
  const last = jobs
    .filter(callsProvider)
    .map(({ program }): Task => ({ kind: "job", program, given }));
  return { scenario, calls, phases: [...phases, [last]] };
}

/**
 * A clock jump, with the last two runs of each job that are certain. The last is one whole period before the end.
 * The run before that serves jobs that work in two stages.
 */
function tasksDuring(
  seconds: number,
  jobs: readonly { program: number; everySeconds: number }[],
  given: Values,
): Task[] {
  const runs = jobs
    .flatMap(({ program, everySeconds }) =>
      [2, 1].map((periods) => ({ program, atSeconds: seconds - periods * everySeconds })),
    )
    .filter(({ atSeconds }) => atSeconds >= 0)
    .toSorted((a, b) => a.atSeconds - b.atSeconds);
  const tasks = runs.flatMap(({ program, atSeconds }, at): Task[] => [
    { kind: "clock", seconds: atSeconds - (runs[at - 1]?.atSeconds ?? 0) },
    { kind: "job", program, given },
  ]);
  return [...tasks, { kind: "clock", seconds: seconds - (runs.at(-1)?.atSeconds ?? 0) }];
}

function only(names: readonly string[], values: Values): Values {
  return Object.fromEntries(names.map(nameKey).map((it) => [it, values[it] ?? []]));
}

function inputsOf(
  { by, with: own = {} }: Pick<ScenarioCall, "by" | "with">,
  number: number,
  { inputs }: ScenarioSetup,
  valueOf: (formula: string) => number,
): Values {
  const fill = (value: Value): Value =>
    typeof value === "string" && value.includes("{")
      ? value.replaceAll("{caller}", by.toLowerCase()).replaceAll("{call}", String(number))
      : value;
  const valuesOf = (name: string): Value[] => {
    const { value, formula, fromStart, listOf } = inputs[name] ?? {};
    const stated = own[name] ?? value;
    if (stated !== undefined) return Array.isArray(stated) ? stated.map(fill) : [fill(stated)];
    if (formula !== undefined) return [valueOf(formula)];
    if (fromStart !== undefined) return [START_SECONDS + valueOf(fromStart)];
    return listOf === undefined ? [] : valuesOf(listOf);
  };
  // A call that sets only a list has no single item, except in a `loop each …`.
  const lists = Object.keys(own).filter((it) => inputs[it]?.listOf !== undefined);
  const values: Record<string, Value[]> = {};
  for (const name in inputs) {
    const list = name in own ? undefined : lists.find((it) => inputs[it]?.listOf === name);
    values[nameKey(name)] = valuesOf(list ?? name);
  }
  return values;
}
