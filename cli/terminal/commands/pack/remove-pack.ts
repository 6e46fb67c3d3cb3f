import { join } from "node:path";
import { removeState } from "../../../../graders/files/index.ts";
import { KataError } from "../../../../graders/model/index.ts";
import {
  findWorkspace,
  readPackRecords,
  removePackRecord,
  STATE,
} from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";

/**
 * Removes a pack from the workspace. Its files, and the attempts and grades for its katas, are
 * kept.
 */
export function removePack(ctx: CliContext, namespace: string): void {
  const workspace = findWorkspace(ctx.cwd);
  if (!readPackRecords(workspace).some((record) => record.namespace === namespace))
    throw new KataError("unknown-pack", { namespace });
  removePackRecord(workspace, namespace);
  for (const cached of [`packs/${namespace}.json`, `verify/${namespace}`, `mutants/${namespace}`]) {
    removeState(join(workspace, STATE, "cache", cached));
  }
  ctx.stdout.write(`Removed ${namespace}. Your attempts and grades are kept.\n`);
}
