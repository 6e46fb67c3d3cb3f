import { join } from "node:path";
import { z } from "zod";
import { readState, writeState } from "../../files/state-file.ts";
import { GradeReport } from "../../model/grade-report.ts";
import { KataError } from "../../model/kata-error.ts";
import { KataRound } from "../../model/kata-manifest.ts";
import { scoreScaling } from "./score-scaling.ts";

/** What a scaling round has measured so far. */
const ScalingRuns = z.object({
  /** A copy, so that upgrading kata cannot change the task. */
  round: KataRound,
  /** The naive service. */
  before: GradeReport,
  latest: GradeReport,
  /** The run that counts, so that an unfinished edit does not cost the points of an earlier fix. */
  best: GradeReport,
  scores: z.array(z.object({ minutes: z.number(), points: z.number() })),
});
export type ScalingRuns = Readonly<z.infer<typeof ScalingRuns>>;

/** @throws KataError `state-damaged`, `no-task` */
export function readRuns(folder: string): ScalingRuns {
  const file = join(folder, "runs.json");
  const next = "Restore it, or abandon the round and keep your code: kata mock --drop";
  const runs = readState(file, ScalingRuns, next);
  if (runs !== undefined) return runs;
  throw new KataError("no-task", { format: "system", why: `${file} is missing`, next });
}

export function writeRuns(folder: string, runs: ScalingRuns): void {
  writeState(join(folder, "runs.json"), runs);
}

/** @param minutes how far into the round the run began */
export function withRun(runs: ScalingRuns, latest: GradeReport, minutes: number): ScalingRuns {
  const { points } = scoreScaling(runs.round, latest);
  const isBest =
    latest.verdict !== "ungradable" && runs.scores.every((earlier) => earlier.points <= points);
  return {
    ...runs,
    latest,
    best: isBest ? latest : runs.best,
    scores: [...runs.scores, { minutes, points }],
  };
}
