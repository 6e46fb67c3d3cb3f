import { join } from "node:path";
import { STATE } from "../workspace/workspace.ts";

/** Exists once a plan is started. Separate from its schema, so that `kata` alone loads no zod. */
export function planFile(workspace: string): string {
  return join(workspace, STATE, "plan.json");
}
