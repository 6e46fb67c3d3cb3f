import type { StoppedAt } from "../judge/judge-properties.ts";
import type { Kata } from "../model/kata.ts";
import type { Failure, SpecPlan } from "../model/outcome.ts";
import { runSpec, type SpecRun } from "../run/run-spec.ts";
import { looksOf, stoppedAt } from "./read-run.ts";

/** Each call that is announced moves the deadline, so a run that only crawls needs one of its own. */
const MAX_REPLAY_MS = 8_000;

/**
 * Where a run was stopped, with input and step. A stopped process can tell nothing, so the input that it
 * had started runs once more, and announces each call before it is made.
 */
export async function explainStop(
  kata: Kata,
  plan: SpecPlan,
  run: SpecRun,
  signal?: AbortSignal,
): Promise<StoppedAt | undefined> {
  const stop = stoppedAt(run);
  const look = looksOf(run).find(({ end }) => end.kind === "stopped");
  const replay = look?.running;
  if (stop === undefined || replay === undefined || look?.tampered.length !== 0) return stop;
  const again = await runSpec(
    kata,
    {
      ...plan,
      subjects: plan.subjects.slice(0, 1),
      only: stop.property,
      replay,
      announces: "calls",
    },
    { abortAfterMs: MAX_REPLAY_MS, ...(signal && { signal }) },
  );
  const [second] = looksOf(again);
  const stoppedAgain = second?.end.kind === "stopped" && again.process.reason !== "aborted";
  const { input, openCall, steps = [], earlierSteps = 0 } = second?.announced ?? {};
  // Alone it came back: it was slow, or depends on earlier runs. Only the whole property shows that.
  if (!stoppedAgain) return { ...stop, seed: replay.seed, details: { input } };
  const all = openCall === undefined ? steps : [...steps, openCall];
  const hasSteps = all.length > 1 && kata.manifest.kind !== "simulation";
  // What node says of its own end when the heap is full is not the attempt's.
  const [printed = ""] = again.process.output.trim().split("<--- Last few GCs --->");
  const details: Partial<Failure> = {
    input,
    ...(printed !== "" && { printed }),
    ...(hasSteps && { steps: all, earlierSteps }),
  };
  return { ...(stoppedAt(run, openCall) ?? stop), ...replay, details };
}
