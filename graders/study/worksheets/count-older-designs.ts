import { accessSync, constants, existsSync } from "node:fs";
import { join } from "node:path";
import { SILENT } from "../../model/silent.ts";
import { addMilestone, readMilestones } from "../../records/history/milestones.ts";
import { STATE } from "../../records/workspace.ts";
import { keepEarned } from "./design-milestones.ts";
import { ownSheets } from "./own-sheets.ts";

const COUNTED = "older designs counted";

/**
 * Returns the migration for a workspace of kata 0.8.0 or earlier, which recorded no passes. It gives each fully drawn
 * design the milestone `designed`, once. Call it before any work, and again once kata may have made the folder a
 * workspace: a folder that is none yet has no older designs, and is only marked.
 */
export function olderDesignsCounter(workspace: string): () => Promise<void> {
  const isNew = !existsSync(join(workspace, STATE));
  return async () => {
    if (readMilestones(workspace).has(COUNTED) || !isWritable(join(workspace, STATE))) return;
    try {
      for (const system of isNew ? [] : ownSheets(workspace)) await countDesign(workspace, system);
      addMilestone(SILENT, workspace, COUNTED);
    } catch {
      // A failing grader must not stop another command or a save. The next call tries again.
    }
  };
}

async function countDesign(workspace: string, system: string): Promise<void> {
  const { sheetStanding } = await import("./sheet-standing.ts");
  const { wasFullyDrawn } = await import("./was-fully-drawn.ts");
  const file = join(workspace, "worksheets", `${system}.md`);
  const standing = await sheetStanding(workspace, file);
  if (standing?.system !== system || keepEarned(workspace, system, standing)) return;
  if (await wasFullyDrawn(workspace, system, file))
    addMilestone(SILENT, workspace, `designed ${system}`);
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
