import { readStages, type StageSummary } from "../walk-throughs/read-stages.ts";

/** What a debrief needs to know of the workspace to recommend something. */
export interface Resources {
  /** The stages of the problem's walk-through, in order. */
  readonly stages: readonly StageSummary[];
}

export function readResources(workspace: string, system: string): Resources {
  return { stages: readStages(workspace, system) };
}
