import type { Action, Replay } from "./replay.ts";
import { type Machine, type Move, shortestFailure } from "../search.ts";

/** The model of one race, retry or crash, which can present any of its runs. */
export interface Scenario<State = unknown> extends Machine<State, Action[]> {
  replayOf(run: readonly Move<State, Action[]>[]): Replay;
}

/** The shortest run that fails. Undefined if the search finds none, which does not prove the scenario safe. */
export function failureOf(scenario: Scenario | undefined): Replay | undefined {
  if (scenario === undefined) return undefined;
  const run = shortestFailure(scenario);
  return typeof run === "string" ? undefined : scenario.replayOf(run);
}
