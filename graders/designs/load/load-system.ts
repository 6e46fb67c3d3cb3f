import { findSystem } from "./open-system.ts";
import { readSystem } from "./read-system.ts";
import type { System } from "../definition/system.ts";

/**
 * Reads and validates a definition.
 * @throws KataError `unknown-system`, `definition-invalid`.
 */
export function loadSystem(workspace: string, slug: string): System {
  return readSystem(findSystem(workspace, slug));
}
