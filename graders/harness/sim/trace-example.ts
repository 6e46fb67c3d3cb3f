import type { Scenario } from "../../kit/sim/scenario.ts";
import { simulate } from "../../kit/sim/simulate.ts";
import { buildTrace, type Trace } from "../../kit/sim/trace/build-trace.ts";
import { runOptions, type SimulationSpec } from "./judge-run.ts";

export interface TracedExample {
  readonly story: Trace;
  /** Why the run ended early, if it did. */
  readonly broken?: string;
}

/** Runs an example scenario and traces the whole run. */
export function traceExample<Req, Setup, Options>(
  scenario: Scenario<Req, Setup>,
  spec: SimulationSpec<Req, Setup, Options>,
): TracedExample {
  const run = simulate(scenario, spec.createNode, { ...runOptions(scenario, spec), trace: "full" });
  const story = buildTrace(scenario, run, undefined, spec.describeSetup);
  const broken = run.error?.message ?? run.violation?.detail ?? run.reason;
  return broken === undefined ? { story } : { story, broken };
}
