import { findSystem, hasWalkThrough } from "../../../../graders/designs/index.ts";
import { readWalkThroughLog } from "../../../../graders/study/index.ts";
import { isStageDone, progressAfter } from "../../../ui/walk-through/progress.ts";
import type { DesignSummary, WalkThroughRecord } from "../../api/designs.ts";
import { readOutline } from "./read-outline.ts";

/** Reads the log once, and returns a look-up of each system's record. */
export function readWalkThroughRecords(workspace: string): (system: string) => WalkThroughRecord {
  const warnings: string[] = [];
  const stderr = { write: (text: string): number => warnings.push(text.trim()) };
  const events = readWalkThroughLog({ stderr }, workspace);
  return (system) => ({ actions: events.filter((it) => it.system === system), warnings });
}

/** What a system's tile says of its walk-through. Only the stages that it has today count. */
export function walkThroughSummary(
  workspace: string,
  system: string,
  { actions }: WalkThroughRecord,
): DesignSummary["walkThrough"] {
  if (!hasWalkThrough(findSystem(workspace, system))) return undefined;
  const { stages, lastOpened } = progressAfter(actions);
  if (lastOpened === undefined) return { isBegun: false };
  const outline = readOutline(workspace, system);
  if (outline.length > 0 && outline.every(({ id }) => id !== undefined)) {
    const done = outline.filter(({ id = "", keptFix }) => isStageDone(stages.get(id), keptFix));
    return { isBegun: true, stagesDone: done.length, stageCount: outline.length };
  }
  // Without the IDs of today's stages, the log is all that there is to go by.
  const { stageCount } = lastOpened;
  const done = [...stages.values()].filter(({ isDone }) => isDone).length;
  return { isBegun: true, stagesDone: Math.min(done, stageCount), stageCount };
}
