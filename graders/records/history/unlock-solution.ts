import { isV1Pass } from "./history-v1.ts";
import type { Context } from "../../model/context.ts";
import { KataError } from "../../model/kata-error.ts";
import { findWorkspace } from "../workspace.ts";
import { appendEvent } from "./history-file.ts";
import type { KataRecord } from "./kata-record.ts";

/**
 * Unlocks the solution of a solved kata, or records that the user gives up. Viewing it during a later
 * attempt gives up that attempt.
 * @param command the command that the error suggests with `--give-up`
 * @throws KataError `solution-locked`
 */
export function unlockSolution(
  ctx: Context,
  record: KataRecord,
  givesUp: boolean,
  command = "review",
): void {
  const { kata, isUnlocked } = record;
  if (!isUnlocked && !givesUp) throw new KataError("solution-locked", { slug: kata, command });
  if (isSolutionOpen(record)) return;
  appendEvent(ctx, findWorkspace(ctx.cwd), { event: "gave-up", kata, at: ctx.now().toISOString() });
}

/** Whether the solution can be seen without giving up an attempt. */
export function isSolutionOpen({ isUnlocked, isBegun, attempts }: KataRecord): boolean {
  return isUnlocked && (!isBegun || attempts.at(-1)?.grades.some(isV1Pass) === true);
}
