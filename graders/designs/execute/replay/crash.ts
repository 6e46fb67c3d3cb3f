import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import type { Step } from "../../model/design.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { crashMachine, type CrashState, type InjectedFault } from "./crash-machine.ts";
import { placeOf, crashModelOf } from "./crash-model.ts";
import type { Requirement } from "./requirements.ts";
import type { Action, Replay, ReplayStep } from "./replay.ts";
import type { Scenario } from "./scenario.ts";
import type { Move } from "../search.ts";

/** Maximum number of lanes plus stored values that a replay shows. */
const MAX_COLUMNS = 4;

/** A scenario that fails if one crash or lost message prevents a required side effect. `mayHappen` selects the faults to try. */
export function crash(
  blueprint: Blueprint,
  requirement: Requirement,
  mayHappen: (fault: InjectedFault) => boolean = () => true,
): Scenario<CrashState> {
  const machine = crashMachine(crashModelOf(blueprint, requirement), mayHappen);
  return { ...machine, replayOf: (run) => replayOf(requirement, machine.start, run) };
}

function replayOf(
  requirement: Requirement,
  initial: CrashState,
  run: readonly Move<CrashState, Action[]>[],
): Replay {
  const skipped = preludeLength(requirement, run);
  const start = run[skipped - 1]?.state ?? initial;
  const moves = run.slice(skipped);
  const lanes = new Set(moves.flatMap(({ event }) => event.map(({ lane }) => lane)));
  const places = shownPlaces(requirement, [start, ...moves.map(({ state }) => state)]);
  const shown = places.slice(-(MAX_COLUMNS - lanes.size));
  const steps: ReplayStep[] = [];
  for (const { event, state } of moves) {
    const values = shown.map((step) => valueAt(step, state));
    for (const action of event)
      steps.push({ ...action, lane: lanes.size > 1 ? action.lane : 0, values });
  }
  const stored = shown.map((step) => ({
    box: step.to.name,
    data: step.verb === "write" ? step.name : "",
    start: valueAt(step, start),
  }));
  const titles = [laneTitle(requirement.route), "Afterward"].slice(0, lanes.size);
  return { lanes: titles, stored, steps, end: endOf(requirement, run.at(-1)?.state ?? initial) };
}

function endOf({ end }: Requirement, { isFulfilled, isRequired }: CrashState): Diagnostic {
  if (isFulfilled) return { rule: "replay-work-finished" };
  return isRequired ? end : { rule: "replay-nothing-half-done" };
}

function laneTitle({ request, steps }: Route): string {
  if (request !== undefined) return `Request: ${request}`;
  return steps[0]?.from.kind === "external" ? "Webhook" : "Background job";
}

/** The number of opening moves to hide: those before the last durable delivery that precedes the fault. */
function preludeLength(
  { route, due }: Requirement,
  run: readonly Move<CrashState, Action[]>[],
): number {
  if (due !== "in the end") return 0;
  const deliveries = route.steps.filter(
    ({ verb, from }) => verb === "deliver" && from.capacity.isDurable === true,
  );
  const isDelivery = ({ rule, line }: Action): boolean =>
    rule === "replay-receives" && deliveries.some((step) => step.line === line);
  const last = run.findLastIndex(
    ({ event, state }) => !state.hasHadFault && event.some(isDelivery),
  );
  return Math.max(0, last);
}

/**
 * Returns one step for each stored value that the replay could show. The most important come
 * last: the triggers, then the required step.
 */
function shownPlaces(
  { route, effect, triggers }: Requirement,
  states: readonly CrashState[],
): Step[] {
  const changes = (step: Step): boolean =>
    new Set(states.map(({ stored }) => stored[placeOf(step)])).size > 1;
  const places = new Map<string, Step>();
  for (const step of [effect, ...triggers, ...route.steps]) {
    const isStored = step.verb === "write" || step.verb === "send" || step.verb === "call";
    // Use the author's name for the data, since one of the author's rows can hold several of the
    // design problem's kinds of data.
    const place = placeOf({ ...step, name: step.ownName ?? step.name });
    if (isStored && !places.has(place) && (step === effect || changes(step)))
      places.set(place, step);
  }
  // If nothing is stored at all, show what would have led to the required step.
  return places.size === 0 ? triggers.slice(-1) : [...places.values()].toReversed();
}

function valueAt(step: Step, { stored }: CrashState): string {
  const status = stored[placeOf(step)];
  if (step.verb === "send") return status === undefined ? "empty" : "1 message";
  if (step.verb === "call") return status === undefined ? "no call" : "1 call";
  if (status === undefined) return step.isDelete === true ? "still there" : "not written";
  return status === "stored" ? "written" : status;
}
