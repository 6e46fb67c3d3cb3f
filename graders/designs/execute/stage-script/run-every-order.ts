import { explore, type Machine } from "../search.ts";
import { ScriptError, type StageScript } from "./stage-script.ts";
import { harmIn, type ScriptState, stateAfter, type Turn, turnsFrom } from "./take-turn.ts";

/** The result of running all interleavings of a script's steps. Each ends when a `never:` condition becomes true. */
export interface Orders {
  readonly count: number;
  /** The probability of violating a `never:` line if each next step is picked at random. */
  readonly harmChance: number;
  /** The shortest interleaving that violates a `never:` line. */
  readonly failure: readonly Turn[] | undefined;
}

const MAX_STATES = 5_000;

/** Explores all interleavings. Also throws a ScriptError if a script is safe but has an unreachable step. */
export function runEveryOrder(script: StageScript): Orders {
  const untaken = new Set(script.actors.flatMap(({ steps }) => steps.map(({ source }) => source)));
  const machine: Machine<ScriptState, Turn> = {
    start: stateAfter(script, []),
    movesFrom(state) {
      const turns = turnsFrom(script, state);
      for (const { step } of turns) untaken.delete(step.source);
      return turns.map((turn) => ({ event: turn, state: turn.state }));
    },
    hasFailed: (state) => harmIn(script, state) !== undefined,
  };
  const runs = explore(machine, MAX_STATES);
  if (!runs.isComplete)
    throw new ScriptError("This script has too many orders to run. Join some of its steps.");
  const [shortest] = runs.failures();
  const failure = shortest?.map(({ event }) => event);
  const [idle] = untaken;
  if (failure?.length === 0)
    throw new ScriptError('A line "never:" is true before the first step.');
  if (failure === undefined && idle !== undefined)
    throw new ScriptError(`No order reaches this step, so the script proves nothing: ${idle}`);
  return { count: runs.count, harmChance: runs.failureChance, failure };
}

/** A complete run of a fixed script, in an order as close as possible to the original script's failing order. */
export function runLike(
  script: StageScript,
  original: StageScript,
  failure: readonly Turn[],
): Turn[] {
  const run: Turn[] = [];
  const take = (isWanted: (turn: Turn) => boolean): boolean => {
    const turn = turnsFrom(script, stateAfter(script, run)).find(isWanted);
    if (turn !== undefined) run.push(turn);
    return turn !== undefined;
  };
  for (const old of failure) {
    const named = script.actors.findIndex(({ name }) => name === original.actors[old.actor]?.name);
    const actor = named === -1 ? old.actor : named;
    const ahead = script.actors[actor]?.steps.slice(stateAfter(script, run).actors[actor]?.next);
    // The repair may have put new steps before this step.
    const added = ahead?.findIndex(({ words }) => words === old.step.words) ?? 0;
    for (let taken = 0; taken <= Math.max(0, added); taken += 1) take((it) => it.actor === actor);
  }
  let canGoOn = true;
  while (canGoOn) canGoOn = take(() => true);
  return run;
}
