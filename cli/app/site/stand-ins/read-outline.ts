import {
  type Outline,
  readOutline as openAndRead,
} from "../../../workspace/adapter/designs/read-outline.ts";
import { COMPUTED } from "../../../workspace/api/site-contents.ts";
import { readComputedOfSystem } from "../engine/read-computed.ts";

/** The export has outlined the walk-throughs, so the list of designs downloads none. */
export function readOutline(workspace: string, slug: string): Outline {
  const known = readComputedOfSystem<Outline>(workspace, slug, COMPUTED.outline(slug));
  return known ?? openAndRead(workspace, slug);
}
