import { join } from "node:path";
import { STATE } from "../../records/workspace.ts";

/**
 * Exists while a round is in progress. Separate from its schema, so that `kata status` does not
 * load zod.
 */
export function mockStateFile(workspace: string): string {
  return join(workspace, STATE, "mock.json");
}
