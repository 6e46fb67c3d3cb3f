import { accessSync, constants } from "node:fs";
import { dirname } from "node:path";
import type { CliContext } from "../context.ts";
import { removeState } from "../workspace/state-file.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { withLock } from "../workspace/with-lock.ts";
import { writeProblem } from "../workspace/write-problem.ts";
import { appendEvent } from "./history-file.ts";
import type { HistoryEvent } from "./history-line.ts";

interface Ending {
  readonly stateFile: string;
  readonly isStillOpen: () => boolean;
  /** Writes what must exist before the round counts. */
  readonly save?: () => void;
  readonly event: HistoryEvent;
}

/**
 * Records the end of a repair or a mock round once, however many commands end it at the same time.
 * If the disk refuses, the round stays open.
 * @returns false when another command was first
 */
export function closeRound(
  ctx: CliContext,
  { stateFile, isStillOpen, save, event }: Ending,
): boolean {
  return withLock(stateFile, () => {
    if (!isStillOpen()) return false;
    save?.();
    if (canRemove(ctx, stateFile) && appendEvent(ctx, findWorkspace(ctx.cwd), event))
      removeState(stateFile);
    return true;
  });
}

/** A round that is recorded but stays open would be recorded again. */
function canRemove({ stderr }: CliContext, file: string): boolean {
  try {
    accessSync(dirname(file), constants.W_OK);
    return true;
  } catch (error) {
    stderr.write(`Warning: ${file}: ${writeProblem(error)}. This was not recorded.\n`);
    return false;
  }
}
