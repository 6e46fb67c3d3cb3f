import type {
  Scenario,
  ScenarioCall,
  ScenarioEvent,
  ScenarioSetup,
} from "../../problem/scenario.ts";
import { nameKey, type Plan } from "../compile/program.ts";
import type { Value } from "../values/value.ts";
import type { Values } from "./world.ts";

export type Task =
  | { readonly kind: "call"; readonly call: number }
  /** A run that is optional is tried both ways. */
  | { readonly kind: "job"; readonly program: number; readonly isOptional?: true }
  | { readonly kind: "clock"; readonly seconds: number };

export interface PlannedCall extends ScenarioCall {
  readonly program: number;
  readonly inputs: Values;
  /** The index of the same caller's call that must have succeeded. */
  readonly follows: number | undefined;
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
  const jobs = plan.programs.flatMap(({ everySeconds }, program) =>
    everySeconds === undefined ? [] : { program, everySeconds },
  );
  const tasksOf = (event: ScenarioEvent): Task[] => {
    if ("jobs" in event) return jobs.map(({ program }) => ({ kind: "job", program }));
    if ("wait" in event) return tasksDuring(valueOf(event.wait), jobs);
    const earlier = setup.requests[event.call]?.follows;
    const follows = calls.findLastIndex(({ call, by }) => call === earlier && by === event.by);
    calls.push({
      ...event,
      program: plan.programs.findIndex(({ request }) => request === event.call),
      inputs: inputsOf(event, calls.length + 1, setup, valueOf),
      follows: follows === -1 ? undefined : follows,
    });
    return [{ kind: "call", call: calls.length - 1 }];
  };
  // A timer's phase is unknown, so each job may also run just as a wait ends, however long its period is.
  const lastRuns = jobs.map(({ program }): Task => ({ kind: "job", program, isOptional: true }));
  const phases = scenario.steps.map((step) =>
    "race" in step
      ? step.race.map((it) => it.flatMap(tasksOf))
      : [[...tasksOf(step), ...("wait" in step ? lastRuns : [])]],
  );
  return { scenario, calls, phases };
}

/**
 * A clock jump, with the last two runs of each job that are certain. The last is one whole period before the end.
 * The run before that serves jobs that work in two stages.
 */
function tasksDuring(
  seconds: number,
  jobs: readonly { program: number; everySeconds: number }[],
): Task[] {
  const runs = jobs
    .flatMap(({ program, everySeconds }) =>
      [2, 1].map((periods) => ({ program, atSeconds: seconds - periods * everySeconds })),
    )
    .filter(({ atSeconds }) => atSeconds >= 0)
    .toSorted((a, b) => a.atSeconds - b.atSeconds);
  const tasks = runs.flatMap(({ program, atSeconds }, at): Task[] => [
    { kind: "clock", seconds: atSeconds - (runs[at - 1]?.atSeconds ?? 0) },
    { kind: "job", program },
  ]);
  return [...tasks, { kind: "clock", seconds: seconds - (runs.at(-1)?.atSeconds ?? 0) }];
}

function inputsOf(
  { by, with: own = {} }: ScenarioCall,
  number: number,
  { inputs }: ScenarioSetup,
  valueOf: (formula: string) => number,
): Values {
  const fill = (value: Value): Value =>
    typeof value === "string"
      ? value.replaceAll("{caller}", by.toLowerCase()).replaceAll("{call}", String(number))
      : value;
  const valuesOf = (name: string): Value[] => {
    const { value, formula, listOf } = inputs[name] ?? {};
    const stated = own[name] ?? value;
    if (stated !== undefined) return [stated].flat().map(fill);
    return formula === undefined ? valuesOf(listOf ?? "") : [valueOf(formula)];
  };
  // A call that sets only a list has no single item, except in a `loop each …`.
  const itemOf = (name: string): Value[] | undefined => {
    const list = Object.keys(own).find((it) => inputs[it]?.listOf === name);
    return list === undefined || name in own ? undefined : valuesOf(list);
  };
  return Object.fromEntries(
    Object.keys(inputs).map((name) => [nameKey(name), itemOf(name) ?? valuesOf(name)]),
  );
}
