import { join } from "node:path";
import { STATE } from "../workspace/workspace.ts";

/** Exists while a round is under way. Apart from its schema, so that `kata status` loads no zod. */
export function mockStateFile(workspace: string): string {
  return join(workspace, STATE, "mock.json");
}
