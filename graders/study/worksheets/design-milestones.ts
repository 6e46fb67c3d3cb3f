import { SILENT } from "../../model/silent.ts";
import { addMilestone, readMilestones } from "../../records/history/milestones.ts";
import type { SheetResult } from "./sheet-result.ts";

/** The points that complete a design in a course or a beginner's plan. Below the pass mark, so that a real first try does. */
const ENOUGH_POINTS = 40;

/**
 * Records what the grade of the user's own worksheet for a problem has earned, so that no later grade takes it away:
 * `passed` for a design that passes, and `scored` for enough points.
 * @returns whether the design has ever passed
 */
export function keepEarned(
  workspace: string,
  system: string,
  { holdsUp, points }: SheetResult,
): boolean {
  // No warning if this fails: until the worksheet or the rules change, its grade says the same.
  if (holdsUp) addMilestone(SILENT, workspace, `passed ${system}`);
  if (points >= ENOUGH_POINTS) addMilestone(SILENT, workspace, `scored ${system}`);
  return holdsUp || readMilestones(workspace).has(`passed ${system}`);
}

/** What a design has earned, by its milestones or by its grade now. */
export function earnedBy(
  system: string,
  milestones: ReadonlySet<string>,
  { holdsUp = false, points = 0 }: Partial<SheetResult> = {},
): { isComplete: boolean; hasEnoughPoints: boolean } {
  return {
    isComplete:
      holdsUp || milestones.has(`passed ${system}`) || milestones.has(`designed ${system}`),
    hasEnoughPoints: points >= ENOUGH_POINTS || milestones.has(`scored ${system}`),
  };
}
