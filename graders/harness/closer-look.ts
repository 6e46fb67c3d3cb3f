import { hash32 } from "../kit/hash32.ts";
import type { Guard, Judge, RandomProperty } from "./runner.ts";
import { SwarmRandom } from "./swarm/swarm-random.ts";
import type { Judged, Trial } from "./trial.ts";

/*
 * The closer look: more random runs and new swarms, for an attempt that is about to pass. Its inputs
 * follow from the grade's seed, so everybody who has the common seed gets the same ones.
 */

type RandomJudge = Extract<Judge, { kind: "random" }>;

/** The paths of the closer look start here, beyond those of the first pass and before the worked cases. */
const FIRST_PATH = 8_000_000;
const MAX_RUNS = 1_000_000;

export function isCloserLookPath(path: string): boolean {
  const run = Number.parseInt(path, 10) - FIRST_PATH;
  return run >= 0 && run < MAX_RUNS;
}

/** The seed of a property's closer look, which must not repeat the inputs of the first pass. */
export function closerSeed(propertySeed: number): number {
  return hash32("closer look", propertySeed) | 0;
}

/** @param trial the first pass, with the seed of the closer look */
export async function lookCloser(
  judge: RandomJudge,
  trial: Trial,
  judgeRandom: (judge: RandomJudge, trial: Trial) => Promise<Judged>,
): Promise<Judged> {
  const { seed, runs, limitMs, only, onRun } = trial;
  const { swarmRuns = 0 } = judge;
  // A simulated run costs more, and its swarms find more than its random runs do.
  const randomRuns = judge.explain === undefined ? runs : Math.ceil(runs / 4);
  // Past the sweep and the inputs of `once`, every run number gives a generated input.
  const firstRun = runs + (judge.sweep?.().length ?? 0);
  const property = (guard: Guard): RandomProperty => {
    const usual = judge.property(guard);
    const drawing: Pick<RandomProperty, "generate"> = {
      generate: (random, runId = 0) =>
        usual.generate(
          runId < randomRuns ? random : new SwarmRandom(hash32(`swarm ${runId}`, seed)),
          firstRun + runId,
        ),
    };
    return Object.assign(Object.create(usual) as RandomProperty, drawing);
  };
  const judged = await judgeRandom(
    { ...judge, property, examples: [] },
    {
      ...trial,
      runs: randomRuns + swarmRuns,
      limitMs: only === undefined ? limitMs / 2 : limitMs,
      only: only === undefined ? undefined : shifted(only, -FIRST_PATH),
      onRun: (path) => onRun(shifted(path, FIRST_PATH)),
    },
  );
  // The attempt was quick enough for the first pass. Being slow only ends the closer look early.
  if (judged.outcome === "too-slow") return { outcome: "held", runs: judged.runs, shrinks: 0 };
  return judged.path === undefined ? judged : { ...judged, path: shifted(judged.path, FIRST_PATH) };
}

function shifted(path: string, byRuns: number): string {
  return path.replace(/^\d+/, (run) => `${Number(run) + byRuns}`);
}
