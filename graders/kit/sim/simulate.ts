import { Cluster } from "./cluster.ts";
import type { CreateNode } from "./node.ts";
import type { Run, SimulateOptions } from "./run.ts";
import type { Scenario } from "./scenario.ts";

/** What setting up a cluster costs, in events. */
const SETUP_WORK = 20;
let work = 0;

/** The work of all runs so far, in events. Unlike time, it is the same on every machine. */
export function simulatedWork(): number {
  return work;
}

/**
 * Runs one scenario on a candidate's nodes. The result is a pure function of the two: it uses
 * neither the real clock nor real randomness.
 * @throws RangeError for an invalid scenario.
 */
export function simulate<Req, Setup, Options>(
  scenario: Scenario<Req, Setup>,
  createNode: CreateNode<Options>,
  options: SimulateOptions<Options> = {},
): Run {
  const cluster = new Cluster(scenario, createNode, options);
  while (cluster.step());
  const run = cluster.result();
  work += SETUP_WORK + run.events;
  return run;
}
