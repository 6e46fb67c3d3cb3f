import { findSystem, hasWalkThrough } from "../../../../graders/designs/index.ts";
import { readWalkThroughLog } from "../../../../graders/study/index.ts";
import { progressAfter } from "../../../ui/walk-through/progress.ts";
import type { DesignSummary, WalkThroughRecord } from "../../api/designs.ts";

/** Reads the log once, and returns a look-up of each system's record. */
export function readWalkThroughRecords(workspace: string): (system: string) => WalkThroughRecord {
  const warnings: string[] = [];
  const stderr = { write: (text: string): number => warnings.push(text.trim()) };
  const events = readWalkThroughLog({ stderr }, workspace);
  return (system) => ({ actions: events.filter((it) => it.system === system), warnings });
}

/** What a system's tile says of its walk-through. */
export function walkThroughSummary(
  workspace: string,
  system: string,
  { actions }: WalkThroughRecord,
): DesignSummary["walkThrough"] {
  if (!hasWalkThrough(findSystem(workspace, system))) return undefined;
  const { stages, lastOpened } = progressAfter(actions);
  if (lastOpened === undefined) return { isBegun: false };
  const { stageCount } = lastOpened;
  const done = [...stages.values()].filter(({ isDone }) => isDone).length;
  return { isBegun: true, stagesDone: Math.min(done, stageCount), stageCount };
}
