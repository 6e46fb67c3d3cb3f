import { Cluster } from "./cluster.ts";
import type { CreateNode } from "./node.ts";
import type { Run, SimulateOptions } from "./run.ts";
import type { Scenario } from "./scenario.ts";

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
  return cluster.result();
}
