import type { Blueprint } from "../../calculate/blueprint.ts";
import { type LocatedFinding, scenariosFor } from "./find-replay.ts";
import type { Action, Replay } from "./replay.ts";
import type { Scenario } from "./scenario.ts";
import { type Move, shortestFailure } from "../search.ts";

/** A replay in which one of the design's protections stops a run that would otherwise break it. */
export interface BlockedReplay extends Replay {
  /** The index of the step that stops the second write, or that recovers from the crash. */
  readonly blockedAt: number;
  /** The worksheet line of the step at `blockedAt`. */
  readonly line: number;
}

type AnyMove = Move<unknown, Action[]>;

const BLOCKS = new Set([
  "replay-write-blocked",
  "replay-waits",
  "replay-picks-other-id",
  "replay-finds-key",
]);

/**
 * Shows a protection at work. Finds the order of steps that causes `finding` in `weak`, a copy
 * of the design without that protection, and runs the same order on `fixed`. Undefined unless
 * a complete search proves `fixed` safe in that scenario.
 * @param lineIn maps a step's line in `weak` to its line in `fixed`, if lines have moved
 */
export function findBlocked(
  fixed: Blueprint,
  weak: Blueprint,
  finding: LocatedFinding,
  lineIn: (line: number) => number | undefined = (line) => line,
): BlockedReplay | undefined {
  const line = finding.line && lineIn(finding.line);
  const scenarios = [...scenariosFor(fixed, { ...finding, line }, true)];
  for (const [at, weakScenario] of [...scenariosFor(weak, finding)].entries()) {
    const scenario = scenarios[at];
    if (scenario === undefined || weakScenario === undefined) continue;
    const failure = shortestFailure(weakScenario);
    if (typeof failure === "string") continue;
    if (shortestFailure(scenario) !== "safe") return undefined;
    const replay = scenario.replayOf(follow(scenario, scheduleOf(failure, lineIn)));
    const blockedAt = blockingIndex(replay.steps);
    const step = replay.steps[blockedAt];
    return step && { ...replay, blockedAt, line: step.line };
  }
  return undefined;
}

/** The first action of each move of a run, without the steps that the fixed design no longer has. */
function scheduleOf(
  run: readonly AnyMove[],
  lineIn: (line: number) => number | undefined,
): Action[] {
  // An early acknowledgment is the flaw itself, so the fixed design cannot follow it.
  const isScheduled = ({ rule }: Action): boolean => rule !== "replay-acknowledges";
  const actions = run.flatMap(({ event }) => event.slice(0, 1)).filter(isScheduled);
  return actions.flatMap((action) => {
    const line = lineIn(action.line);
    return line === undefined && !isCrash(action) ? [] : { ...action, line: line ?? action.line };
  });
}

/**
 * Runs a scenario to its end, following the order of actions in `other` where it can. If the next
 * scheduled action is not available, takes another move, preferably in the same lane.
 */
function follow(scenario: Scenario, other: readonly Action[]): AnyMove[] {
  const schedule = [...other];
  const run: AnyMove[] = [];
  let moves = scenario.movesFrom(scenario.start);
  while (moves[0] !== undefined) {
    const [next] = schedule;
    const inLane = moves.filter(({ event }) => event[0]?.lane === next?.lane);
    const crash = moves.find(({ event }) => isCrash(event[0]));
    const scheduled = isCrash(next) ? crash : inLane.find(({ event }) => isSame(event[0], next));
    if (scheduled !== undefined) schedule.shift();
    let move: AnyMove = scheduled ?? inLane[0] ?? moves[0];
    // If one transaction does all the work, the crash between its writes comes before the commit.
    if (scenario.movesFrom(move.state).length === 0 && schedule.some(isCrash)) move = crash ?? move;
    run.push(move);
    moves = scenario.movesFrom(move.state);
  }
  return run;
}

function isSame(a: Action | undefined, b: Action | undefined): boolean {
  return a?.rule === b?.rule && a?.line === b?.line;
}

function isCrash(action: Action | undefined): boolean {
  return action?.rule === "replay-crashes" || action?.rule === "replay-crashes-unanswered";
}

function blockingIndex(steps: readonly Action[]): number {
  const crash = steps.findIndex(isCrash);
  if (crash < 0) return steps.findIndex(({ rule }) => BLOCKS.has(rule));
  const recovery = steps.findIndex(({ rule }, at) => at > crash && rule !== "replay-finds-no-work");
  return Math.max(crash, recovery);
}
