import type { WalkThroughEvent } from "../walk-throughs/walk-through-log.ts";
import { taughtSystem } from "./design-plan/design-syllabus.ts";
import type { PlanItem } from "./plan-item.ts";

/** A stage of a walk-through that the learner fixes on the board. */
export interface PlannedLevel {
  readonly id: string;
  /** Of its stage, from 1. */
  readonly number: number;
}

export function levelsOf(system: string): PlannedLevel[] {
  const { stages = [] } = taughtSystem(system) ?? {};
  return stages.flatMap((id, at) => (id === null ? [] : { id, number: at + 1 }));
}

/** A beginner's plan has a step for each level, so that a day takes only the levels that it has room for. */
export function levelSteps(system: string): string[] {
  return levelsOf(system).map(({ number }) => `walk-through ${system} ${number}`);
}

/**
 * The event that completes a walk-through's step. A level must be solved. A whole walk-through is done at its end,
 * or, in a stored plan that gives a beginner all levels as one step, also once they are all solved.
 */
export function completingEvent(
  { slug, step }: PlanItem,
  log: readonly WalkThroughEvent[],
  isBeginner: boolean | undefined,
): WalkThroughEvent | undefined {
  const events = log.filter(({ system }) => system === slug);
  const ending = events.find((it) => it.kind === "opened" && it.stage === null);
  if (step === undefined && (ending !== undefined || !isBeginner)) return ending;
  const solutions = levelsOf(slug)
    .filter(({ number }) => step === undefined || number === step)
    .map(({ id }) => events.findIndex((it) => solves(it, id)));
  return solutions.includes(-1) ? undefined : events[Math.max(...solutions)];
}

/** As on the walk-through's own pages, picking our fix among the listed ones counts too. */
function solves(event: WalkThroughEvent, stage: string): boolean {
  const isSolution =
    event.kind === "solved" || (event.kind === "tried" && event.outcome === "kept");
  return isSolution && event.stage === stage;
}
