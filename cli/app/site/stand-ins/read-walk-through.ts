import type { WalkThrough } from "../../../../graders/designs/index.ts";
import { COMPUTED } from "../../../workspace/api/site-contents.ts";
import { readComputedOfSystem } from "../engine/read-computed.ts";

/** The export has computed the walk-throughs, so the engine need not download the grader for one. */
export async function readWalkThrough(
  workspace: string,
  slug: string,
): Promise<WalkThrough | null> {
  const known = readComputedOfSystem<WalkThrough>(workspace, slug, COMPUTED.walkThrough(slug));
  if (known !== undefined) return known;
  const original = await import("../../../workspace/adapter/designs/read-walk-through.ts");
  return await original.readWalkThrough(workspace, slug);
}
