import { hasFact } from "../task/products.ts";
import { ancestorsOf, type Box, type Hop } from "./design.ts";

/** Whether one workflow engine takes both steps, itself or through the services that it calls. */
export function isInOneWorkflow(a: Hop, b: Hop): boolean {
  const callersOf = (hop: Hop): Box[] => [hop, ...ancestorsOf(hop)].map(({ from }) => from);
  return callersOf(a).some((box) => hasFact(box, "workflowEngine") && callersOf(b).includes(box));
}
