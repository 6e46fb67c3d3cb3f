import type { ActReport } from "../../../graders/model/index.ts";
import { type ScalingRuns, scoreScaling } from "../../../graders/rounds/index.ts";

/** One act, with the naive service and with the candidate's. */
export interface ActChange {
  readonly id: string;
  readonly holds: boolean;
  readonly before: ActReport;
  readonly after: ActReport;
}

/** For the best run. Leaves out an act that a bug ended before anything was measured. */
export function actChanges(runs: ScalingRuns): ActChange[] {
  return runs.before.properties.flatMap(({ id, act: before }) => {
    const { act: after, outcome } = runs.best.properties.find((it) => it.id === id) ?? {};
    return before && after ? { id, holds: outcome === "held", before, after } : [];
  });
}

/** Demand as a share of capacity. */
export function hottestLoad({ nodes, hottest }: ActReport): number {
  return nodes.find(({ name }) => name === hottest)?.load ?? 0;
}

/** What a run earns, and why. */
export function standingText(runs: ScalingRuns, run: "latest" | "best"): string {
  const { verdict, detail, reason } = runs[run];
  if (verdict === "ungradable") return `Your code could not be run: ${detail ?? reason}`;
  const { points, fixed, broken } = scoreScaling(runs.round, runs[run]);
  const passes = `The service passes ${fixed.length} of ${runs.round.acts.length} acts`;
  return broken.length > 0
    ? `${passes}, but earns nothing while it fails ${broken.join(", ")}.`
    : `${passes}, which earns ${points} of 100 points.`;
}
