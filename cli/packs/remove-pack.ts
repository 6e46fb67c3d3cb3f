import { join } from "node:path";
import { KataError } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { removeState } from "../workspace/state-file.ts";
import { STATE, findWorkspace } from "../workspace/workspace.ts";
import { readPackRecords, removePackRecord } from "./pack-records.ts";

/** Forgets a pack. Its own files, attempts at its katas and their grades stay. */
export function removePack(ctx: CliContext, namespace: string): void {
  const workspace = findWorkspace(ctx.cwd);
  if (!readPackRecords(workspace).some((record) => record.namespace === namespace))
    throw new KataError("unknown-pack", { namespace });
  removePackRecord(workspace, namespace);
  for (const kept of [`packs/${namespace}.json`, `verify/${namespace}`, `mutants/${namespace}`]) {
    removeState(join(workspace, STATE, "cache", kept));
  }
  ctx.stdout.write(`Removed ${namespace}. Your attempts and grades are kept.\n`);
}
