import { openWalkThrough } from "../../../../graders/worksheets/index.ts";
import { openSystem, type WalkThrough } from "../../../../graders/designs/index.ts";

/**
 * Computes a system's walk-through. Null if it has none.
 * @throws KataError `unknown-system`, `definition-invalid`
 */
export async function readWalkThrough(
  workspace: string,
  slug: string,
): Promise<WalkThrough | null> {
  return openWalkThrough(workspace, await openSystem(workspace, slug)) ?? null;
}
