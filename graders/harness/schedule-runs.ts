import type { PlannedSubject, SpecPlan } from "../model/outcome.ts";
import type { Guard, Judge, RandomProperty, Runner, TableRow } from "./runner.ts";
import { swarming } from "./swarm/swarm.ts";

/**
 * Decides how many inputs a subject gets. They come in this order: the declared runs, the sweep, the
 * swarm and the worked cases. Only the declared runs depend on the seed, so a repeat with another seed ends after them.
 */
export function scheduleRuns(
  { seed, repeatsSweeps = false, isSpotCheck = false }: Omit<PlannedSubject, "file">,
  { declared, judge, cases = [] }: Runner,
  { slug, runs = declared.runs, judgeVersion = 1 }: SpecPlan,
): { readonly judge: Judge; readonly runs: number; readonly cases: readonly TableRow[] } {
  if (judge.kind !== "random") return { judge, runs, cases };
  if (runs < declared.runs) return { judge, runs, cases: [] };
  const swarms = judgeVersion >= 2;
  const swarmRuns = swarms ? (judge.swarmRuns ?? 0) : 0;
  if (seed !== undefined && !repeatsSweeps && runs === declared.runs) {
    // The swarm and the cases find more than another seed does, so they get most of its time.
    return { judge, runs: isSpotCheck && swarms ? Math.ceil(runs / 4) : runs, cases: [] };
  }
  const sweepRuns = judge.sweep?.().length ?? 0;
  const swarm = {
    name: `${slug}/${declared.id}`,
    firstRun: declared.runs + sweepRuns,
    runs: swarmRuns,
  };
  const property = (guard: Guard): RandomProperty => swarming(judge.property(guard), swarm);
  return { judge: { ...judge, property }, runs: runs + sweepRuns + swarmRuns, cases };
}
