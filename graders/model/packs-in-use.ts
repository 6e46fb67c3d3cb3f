import type { PackLocation } from "./pack.ts";

const PACKS_BY_WORKSPACE = new Map<string, readonly PackLocation[]>();

/**
 * Sets the packs of a workspace for the rest of this process. The engine finds a design task from
 * the workspace's path alone, and nothing in that folder tells of a pack that came with `--pack`.
 */
export function setPacksInUse(workspace: string, packs: readonly PackLocation[]): void {
  PACKS_BY_WORKSPACE.set(workspace, packs);
}

export function packsInUse(workspace: string): readonly PackLocation[] {
  return PACKS_BY_WORKSPACE.get(workspace) ?? [];
}
