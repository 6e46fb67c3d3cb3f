import type fc from "fast-check";
import { everyCrash } from "../../kit/sim/every-crash.ts";
import type { Scenario } from "../../kit/sim/scenario.ts";
import { sweepOf, withSweep } from "../sweep.ts";
import { runOptions, type SimulationSpec } from "./judge-run.ts";

/** The hand-written scenarios of a simulation. A grade runs them once, after the random ones. */
export interface Stories<Req, Setup> {
  /** Races that random faults rarely line up. */
  readonly stories?: readonly Scenario<Req, Setup>[];
  /**
   * Short scenarios that run again for every point at which the subject's own nodes can crash in
   * them, until `healAt`. The node reboots, so end each with the requests that would show a loss.
   */
  readonly everyCrashIn?: readonly Scenario<Req, Setup>[];
}

/**
 * The inputs that stand for all of their crashes. The crashes themselves cannot be inputs: only the
 * subject can reveal them, and it must not run before its input is announced and guarded.
 */
const crashing = new WeakSet<object>();

/** The same generator, with the stories added to its sweep. */
export function withStories<Req, Setup>(
  scenarios: fc.Arbitrary<Scenario<Req, Setup>>,
  { stories = [], everyCrashIn = [] }: Stories<Req, Setup>,
): fc.Arbitrary<Scenario<Req, Setup>> {
  if (stories.length + everyCrashIn.length === 0) return scenarios;
  // Both are copied, because other properties may use the same generator or story.
  const generator = scenarios.map((scenario) => scenario);
  const marked = everyCrashIn.map((story) => ({ ...story }));
  for (const story of marked) crashing.add(story);
  return withSweep(generator, () => {
    const own = (sweepOf(scenarios)?.() ?? []) as readonly Scenario<Req, Setup>[];
    return [...own, ...marked, ...stories];
  });
}

/** The scenarios that an input stands for: itself, then its crashes if it is in `everyCrashIn`. */
export function* variantsOf<Req, Setup, Options>(
  input: Scenario<Req, Setup>,
  spec: SimulationSpec<Req, Setup, Options>,
): Generator<Scenario<Req, Setup>> {
  yield input;
  if (crashing.has(input)) yield* everyCrash(input, spec.createNode, runOptions(input, spec));
}
